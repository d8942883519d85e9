package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.syntax.DatabaseCommand;
import java.util.Set;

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
 * @param required the rights that the statement needs
 * @param traits what else decides whether it runs
 */
public record AccessChange(
    String summary,
    String user,
    String password,
    boolean passwordOnly,
    DatabaseCommand database,
    RequiredRights required,
    Set<Trait> traits) {

  /** A property of a change of rights. */
  public enum Trait {
    /** It would not hold on a node that knows no owners. */
    NEEDS_OWNERS,
    /** A database without users skips it, because scripts for PostgreSQL are full of it. */
    IDLE_WITHOUT_USERS
  }

  /** Describes a statement that needs a superuser. */
  public AccessChange(String summary, String user, String password, boolean passwordOnly) {
    this(summary, user, password, passwordOnly, null, RequiredRights.SUPERUSER, Set.of());
  }

  public static AccessChange ofDatabase(String summary, DatabaseCommand command) {
    return new AccessChange(
        summary, null, null, false, command, RequiredRights.SUPERUSER, Set.of());
  }

  /** Describes a change of owners, or of the rights on objects. */
  public static AccessChange ofRights(String summary, RequiredRights required, Set<Trait> traits) {
    return new AccessChange(summary, null, null, false, null, required, traits);
  }

  /** Returns the summary, so that the password is never printed. */
  @Override
  public String toString() {
    return summary;
  }
}
