package dev.lockstep.sql.program;

/** How far a statement may depend on the client's time zone, also in its triggers and defaults. */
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
