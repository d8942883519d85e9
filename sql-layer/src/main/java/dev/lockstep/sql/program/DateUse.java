package dev.lockstep.sql.program;

/**
 * Whether a statement, including its triggers and column defaults, may depend on the client's time
 * zone.
 */
public enum DateUse {
  /** The statement calls no date or time function. */
  NONE,
  /**
   * The statement calls a date function; a time zone modifier could only come from a parameter or
   * row.
   */
  POSSIBLE,
  /** The statement calls a date function and contains {@code localtime} or {@code utc}. */
  NAMED
}
