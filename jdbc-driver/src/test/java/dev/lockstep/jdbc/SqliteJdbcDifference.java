package dev.lockstep.jdbc;

/** What this driver does otherwise than sqlite-jdbc, as docs/JDBC.md tells its users. */
enum SqliteJdbcDifference {
  MISFITS("A value that does not fit is an error, not 0 or a part of it."),
  WHOLE_TEXTS(
      "Texts are read as numbers and booleans to their end: `'1.5e3'` is 1500, `'yes'` is"
          + " true."),
  TRUE_NUMBERS("Every number except 0 is true."),
  DIGITS("Decimals have the declared scale, and a REAL as text has as few digits as possible."),
  OBJECTS("`getObject` follows the declared type, or the class that you ask for."),
  ASCII_STREAMS("ASCII streams are in UTF-8."),
  DATES_READ("Dates keep their fractions of a second, and all forms of SQLite are read."),
  DATES_OF_NUMBERS(
      "Without `dateTimeFormat`, integers below 10^11 are seconds since 1970, and reals are"
          + " Julian days."),
  PARTS_OF_DATES("A `Time` is on 1970-01-01, and a `Date` is midnight."),
  DATES_STORED("Dates and times are stored as text, unless `dateTimeFormat` is set."),
  NUMBERS_STORED(
      "`BigDecimal`, `BigInteger` and `Byte` are stored as numbers if no digit is" + " lost."),
  TYPES("`setObject` converts to the given type, and refuses classes that it does not know."),
  MORE_METHODS("What sqlite-jdbc does not support works like the nearest getter or setter.");

  private final String text;

  SqliteJdbcDifference(String text) {
    this.text = text;
  }

  /** A point of the list in the documentation. */
  String text() {
    return text;
  }
}
