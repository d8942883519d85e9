package dev.lockstep.sql.program;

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
  /**
   * The statement calls a date function, and explicitly mentions {@code localtime} or {@code utc},
   * the modifiers that make SQLite convert between time zones.
   */
  NAMED
}
