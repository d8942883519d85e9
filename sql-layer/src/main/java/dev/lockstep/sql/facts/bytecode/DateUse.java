package dev.lockstep.sql.facts.bytecode;

/**
 * Whether a statement, including its triggers and column defaults, may depend on the client's time
 * zone.
 */
public enum DateUse {
  /** The statement calls no date or time function, so the client's time zone cannot affect it. */
  NONE,
  /**
   * The statement calls a date function, but does not mention the modifiers {@code localtime} or
   * {@code utc}. It could still get one of them from a parameter or a column.
   */
  POSSIBLE,

  /** The statement converts between instants and local times in the session's time zone. */
  SESSION,
  /**
   * The statement calls a date function, and explicitly mentions {@code localtime} or {@code utc},
   * the modifiers that make SQLite convert between time zones.
   */
  NAMED;

  /**
   * Whether a log entry must carry the client's time zone. A session's zone is large, so it is left
   * out where a statement merely reads the clock.
   */
  public boolean needs(boolean isSessionZone) {
    return compareTo(isSessionZone ? SESSION : POSSIBLE) >= 0;
  }
}
