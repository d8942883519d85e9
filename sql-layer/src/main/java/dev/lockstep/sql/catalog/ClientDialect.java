package dev.lockstep.sql.catalog;

/**
 * The defaults that a client has chosen with the connection property {@code dialect}. One text may
 * be translated differently for each, so every cache of translations keeps them apart.
 */
public enum ClientDialect {
  /** The defaults of a connection without the property. */
  LOCKSTEP,

  /** The client expects PostgreSQL's answers wherever the standard mode has others of its own. */
  POSTGRESQL;

  public boolean isPostgresql() {
    return this == POSTGRESQL;
  }
}
