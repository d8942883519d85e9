package dev.lockstep.sql.program;

/** How far a statement may depend on the client's time zone, also in its triggers and defaults. */
public enum DateUse {
  /** It calls no function of date and time. */
  NONE,
  /** It calls one, and has no word for a time zone: only a parameter or a row can bring it. */
  POSSIBLE,
  /** It calls one, and has the word {@code localtime} or {@code utc}. */
  NAMED
}
