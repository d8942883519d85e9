package dev.lockstep.jdbc;

/**
 * What this driver does otherwise than sqlite-jdbc, as docs/appendix/SQLITE-MODE.md tells its
 * users.
 */
enum SqliteJdbcDifference {
  /** A value that does not fit is an error, not 0 or a part of it. */
  MISFITS,
  /**
   * Texts are read as numbers and booleans to their end: {@code '1.5e3'} is 1500, {@code 'yes'} is
   * true.
   */
  WHOLE_TEXTS,
  /** Every number except 0 is true. */
  TRUE_NUMBERS,
  /** Decimals have the declared scale, and a REAL as text has as few digits as possible. */
  DIGITS,
  /** {@code getObject} follows the declared type, or the class that you ask for. */
  OBJECTS,
  /** ASCII streams are in UTF-8. */
  ASCII_STREAMS,
  /** Dates keep their fractions of a second, and all forms of SQLite are read. */
  DATES_READ,
  /**
   * Without {@code dateTimeFormat}, integers below 10^11 are seconds since 1970, and reals are
   * Julian days.
   */
  DATES_OF_NUMBERS,
  /** A {@code Time} is on 1970-01-01, and a {@code Date} is midnight. */
  PARTS_OF_DATES,
  /** Dates and times are stored as text, unless {@code dateTimeFormat} is set. */
  DATES_STORED,
  /**
   * {@code BigDecimal}, {@code BigInteger} and {@code Byte} are stored as numbers if no digit is
   * lost.
   */
  NUMBERS_STORED,
  /** {@code setObject} converts to the given type, and refuses classes that it does not know. */
  TYPES,
  /** What sqlite-jdbc does not support works like the nearest getter or setter. */
  MORE_METHODS,
}
