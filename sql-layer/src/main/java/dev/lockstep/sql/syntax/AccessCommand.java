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
        AccessCommand.SequenceRights,
        AccessCommand.DefaultRights,
        AccessCommand.InPart,
        AccessCommand.InSchemas,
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
   * @param login null if it says neither LOGIN nor NOLOGIN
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

  /**
   * GRANT or REVOKE on the database or its schema.
   *
   * @param hasCreate whether it concerns CREATE, the only such right that not every user has
   */
  record CreateRight(boolean grants, boolean hasCreate, List<String> grantees)
      implements AccessCommand {}

  /** GRANT or REVOKE on tables. An empty list of privileges or tables stands for ALL. */
  record TableRights(
      boolean grants, List<String> privileges, List<ObjectName> tables, List<String> grantees)
      implements AccessCommand {}

  /** GRANT or REVOKE on sequences. An empty list of privileges or sequences stands for ALL. */
  record SequenceRights(
      boolean grants, List<String> privileges, List<ObjectName> sequences, List<String> grantees)
      implements AccessCommand {}

  /** ALTER DEFAULT PRIVILEGES, on tables or sequences. No privileges stand for ALL. */
  record DefaultRights(
      boolean grants, boolean onSequences, List<String> privileges, List<String> grantees)
      implements AccessCommand {}

  /** A command that gives fewer rights than its text asks for. */
  record InPart(AccessCommand command, List<String> warnings) implements AccessCommand {}

  /** A command that names schemas, and would give or take rights in the only one. */
  record InSchemas(AccessCommand command, List<String> schemas) implements AccessCommand {}

  /**
   * ALTER DATABASE SET, or RESET with the value {@link #DEFAULT}.
   *
   * @param database null if the statement names none
   */
  record Setting(String database, String name, String value) implements AccessCommand {
    public static final String DEFAULT = "default";
  }
}
