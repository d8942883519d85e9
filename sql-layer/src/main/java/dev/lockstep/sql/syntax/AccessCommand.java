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
        AccessCommand.TableRights,
        AccessCommand.Setting,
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
   * @param setsPassword also true for PASSWORD NULL
   */
  record UserOptions(Boolean superuser, boolean setsPassword, String password) {
    /** Returns the options without the password, each after a space. */
    @Override
    public String toString() {
      return (superuser == null ? "" : superuser ? " SUPERUSER" : " NOSUPERUSER")
          + (!setsPassword ? "" : password == null ? " PASSWORD NULL" : " PASSWORD …");
    }
  }

  /** DROP USER or DROP ROLE. */
  record DropUser(boolean ifExists, String name) implements AccessCommand {}

  /** GRANT or REVOKE of roles. */
  record Membership(boolean grants, List<String> roles, List<String> grantees)
      implements AccessCommand {}

  /** GRANT or REVOKE of CREATE. */
  record CreateRight(boolean grants, List<String> grantees) implements AccessCommand {}

  /** GRANT or REVOKE on tables. An empty list of privileges or tables stands for ALL. */
  record TableRights(
      boolean grants, List<String> privileges, List<ObjectName> tables, List<String> grantees)
      implements AccessCommand {}

  /** ALTER DATABASE SET. */
  record Setting(String name, String value) implements AccessCommand {}
}
