package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.FirstFormat;

/**
 * The defaults that a client has chosen with the connection property {@code dialect}, as far as its
 * driver and the cluster can have them. One text may be translated differently for each, so every
 * cache of translations keeps them apart.
 */
public enum ClientDialect {
  /** The defaults of a connection without the property. */
  LOCKSTEP,

  /** The client expects PostgreSQL's answers wherever the standard mode has others of its own. */
  POSTGRESQL,

  /** Like POSTGRESQL, for programs that expect the quotients of 0.4.0, which have 15 digits. */
  POSTGRESQL_0_4,

  /** Like LOCKSTEP, until the cluster has agreed on {@link FirstFormat#LONG_DECIMALS}. */
  LOCKSTEP_IN_UPGRADE,

  /** Like POSTGRESQL_0_4, until the cluster has agreed on that format. */
  POSTGRESQL_IN_UPGRADE;

  /** Returns what a client has chosen with the properties dialect and longQuotients. */
  public static ClientDialect of(boolean isPostgresql, boolean longQuotients) {
    return !isPostgresql ? LOCKSTEP : longQuotients ? POSTGRESQL : POSTGRESQL_0_4;
  }

  public boolean isPostgresql() {
    return this != LOCKSTEP && this != LOCKSTEP_IN_UPGRADE;
  }

  /** Whether a quotient of decimals has 15 digits, and not as many as in PostgreSQL. */
  public boolean roundsQuotients() {
    return this != POSTGRESQL;
  }

  /** Whether some replica may lack long decimals, and the other types of their format. */
  public boolean isInUpgrade() {
    return this == LOCKSTEP_IN_UPGRADE || this == POSTGRESQL_IN_UPGRADE;
  }

  /** Returns this dialect for a cluster that is, or is no longer, {@link #isInUpgrade}. */
  public ClientDialect inUpgrade(boolean isInUpgrade) {
    if (isInUpgrade) {
      return isPostgresql() ? POSTGRESQL_IN_UPGRADE : LOCKSTEP_IN_UPGRADE;
    }
    return of(isPostgresql(), !roundsQuotients());
  }
}
