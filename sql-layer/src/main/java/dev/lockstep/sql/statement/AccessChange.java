package dev.lockstep.sql.statement;

/**
 * What a statement about users and rights comes to, beside the SQL that stores it.
 *
 * @param summary the statement for logs, without its password
 * @param user whom CREATE, ALTER and DROP are about; null for GRANT, REVOKE and ALTER DATABASE
 * @param password what the statement's one parameter is to be made of, which is no password any
 *     more; null if it has no parameter
 * @param passwordOnly whether nothing but the password is changed, which users may do themselves
 */
public record AccessChange(String summary, String user, String password, boolean passwordOnly) {

  /** Without the password, whoever prints it. */
  @Override
  public String toString() {
    return summary;
  }
}
