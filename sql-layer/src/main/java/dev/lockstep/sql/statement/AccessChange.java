package dev.lockstep.sql.statement;

/**
 * Describes a statement that changes users or privileges.
 *
 * @param summary the statement without its password, for logging
 * @param user the target of CREATE, ALTER or DROP; null for GRANT, REVOKE and ALTER DATABASE
 * @param password the password from which the statement's only parameter is derived; null if there
 *     is no parameter
 * @param passwordOnly whether only the password changes, which users may do for themselves
 */
public record AccessChange(String summary, String user, String password, boolean passwordOnly) {

  /** Returns the summary, so that the password is never printed. */
  @Override
  public String toString() {
    return summary;
  }
}
