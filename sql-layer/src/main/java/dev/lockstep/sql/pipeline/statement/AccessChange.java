package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.syntax.DatabaseCommand;

/**
 * Describes a statement that changes users, privileges, settings or the list of databases.
 *
 * @param summary the statement without its password, for logging
 * @param user the target of CREATE, ALTER or DROP; null for GRANT, REVOKE and ALTER DATABASE
 * @param password the password from which the statement's only parameter is derived; null if there
 *     is no parameter
 * @param passwordOnly whether only the password changes, which users may do for themselves
 * @param database what the leader does in place of the statement's SQL; null unless the statement
 *     creates, moves or drops a database
 * @param isOnObjects whether it grants or revokes rights on tables, sequences or routines, which
 *     whoever may define them may do
 */
public record AccessChange(
    String summary,
    String user,
    String password,
    boolean passwordOnly,
    DatabaseCommand database,
    boolean isOnObjects) {
  public AccessChange(String summary, String user, String password, boolean passwordOnly) {
    this(summary, user, password, passwordOnly, null, false);
  }

  /** Returns a copy that {@link #isOnObjects}. */
  public AccessChange onObjects() {
    return new AccessChange(summary, user, password, passwordOnly, database, true);
  }

  /** Returns the summary, so that the password is never printed. */
  @Override
  public String toString() {
    return summary;
  }
}
