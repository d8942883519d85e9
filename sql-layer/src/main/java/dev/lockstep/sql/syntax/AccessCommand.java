package dev.lockstep.sql.syntax;

import java.util.List;

/**
 * A statement on users, privileges, settings or databases. Unquoted names of users are in lower
 * case.
 */
public sealed interface AccessCommand extends StatementTree
    permits AccessCommand.CreateUser,
        AccessCommand.AlterUser,
        AccessCommand.DropUser,
        AccessCommand.Membership,
        AccessCommand.CreateRight,
        AccessCommand.InPart,
        AccessCommand.Setting,
        RightsCommand,
        DatabaseCommand {
  /** CREATE USER or CREATE ROLE. */
  record CreateUser(boolean ifNotExists, String name, UserOptions options)
      implements AccessCommand {}

  /** ALTER USER or ALTER ROLE. */
  record AlterUser(String name, UserOptions options) implements AccessCommand {}

  /**
   * The attributes of a user.
   *
   * @param superuser null if the statement says neither SUPERUSER nor NOSUPERUSER
   * @param login null if it says neither LOGIN nor NOLOGIN, except that a new ROLE has no login
   * @param setsPassword also true for PASSWORD NULL
   * @param roles those after IN ROLE
   */
  record UserOptions(
      Boolean superuser, Boolean login, boolean setsPassword, String password, List<String> roles) {
    /** Returns the options without the password, each after a space. */
    @Override
    public String toString() {
      return (superuser == null ? "" : superuser ? " SUPERUSER" : " NOSUPERUSER")
          + (login == null ? "" : login ? " LOGIN" : " NOLOGIN")
          + (roles.isEmpty() ? "" : " IN ROLE " + String.join(", ", roles))
          + (!setsPassword ? "" : password == null ? " PASSWORD NULL" : " PASSWORD …");
    }
  }

  /** DROP USER or DROP ROLE. */
  record DropUser(boolean ifExists, String name) implements AccessCommand {}

  /** GRANT or REVOKE of roles. */
  record Membership(boolean grants, List<String> roles, List<String> grantees)
      implements AccessCommand {}

  /** GRANT or REVOKE of the CREATE that names no object. */
  record CreateRight(boolean grants, List<String> grantees) implements AccessCommand {}

  /** A command that gives fewer rights than its text asks for. */
  record InPart(AccessCommand command, List<String> warnings) implements AccessCommand {}

  /**
   * ALTER DATABASE SET, or RESET with the value {@link #DEFAULT}.
   *
   * @param database null if the statement names none
   */
  record Setting(String database, String name, String value) implements AccessCommand {
    public static final String DEFAULT = "default";
  }
}
