package dev.lockstep.jdbc.config;

/**
 * The values of the property {@code dialect}. {@link ConnectionSettings} has the defaults that each
 * of them changes, and nothing else tells the two of PostgreSQL apart.
 */
enum Dialect {
  LOCKSTEP,

  /** Behaves like pgjdbc, but keeps the defaults on which programs for 0.4.0 may rely. */
  POSTGRESQL,

  /** Like {@link #POSTGRESQL}, with further defaults of pgjdbc and PostgreSQL 15. */
  POSTGRESQL_15
}
