package dev.lockstep.jdbc.value;

/** The storage format of dates and times. The three numeric formats match those of sqlite-jdbc. */
public enum DateTimeForm {
  /** TEXT that SQLite's date functions understand, or that follows a configured pattern. */
  TEXT,
  /** Like {@link #TEXT}, but always with milliseconds, as from {@code strftime('%f')}. */
  TEXT_MILLIS,
  /** INTEGER: milliseconds since 1970. */
  EPOCH_MILLIS,
  /** INTEGER: seconds since 1970. */
  EPOCH_SECONDS,
  /** REAL: days since noon on November 24, 4714 BC. */
  JULIAN_DAY
}
