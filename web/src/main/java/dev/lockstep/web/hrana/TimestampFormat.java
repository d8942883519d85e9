package dev.lockstep.web.hrana;

/** How the web port sends timestamps. */
public enum TimestampFormat {
  /** As PostgreSQL writes them, or in SQLite's mode as they are stored. */
  PLAIN,

  /**
   * As in {@code 2026-07-01T10:00:00+00:00}, which takes a TIMESTAMP for a time in UTC. Applies
   * only to the standard SQL mode. In SQLite's mode, the zone is unknown, and a changed text would
   * no longer equal the stored one.
   */
  ZONED
}
