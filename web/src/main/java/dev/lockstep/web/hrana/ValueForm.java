package dev.lockstep.web.hrana;

import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.web.hrana.HranaValues.NumberWithText;
import java.util.regex.Pattern;

/**
 * How the values of a column travel in the standard mode. The column's type decides, so that a
 * client does not get a number in one row and a text in the next.
 */
enum ValueForm {
  /** An integer or a float, as it is stored. */
  NUMBER,

  /** A float, although SQLite stores a whole one as an integer. */
  FLOAT,

  /** PostgreSQL's text. */
  TEXT,

  /** See {@link TimestampFormat#ZONED}. */
  ZONED_TIMESTAMP;

  /** Every decimal of this many digits survives the way through a float. */
  private static final int FLOAT_DIGITS_MAX = 15;

  /** Every whole number of this many digits fits 64 bits. */
  private static final int INTEGER_DIGITS_MAX = 18;

  private static final Pattern STORED_TIMESTAMP =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d(\\.\\d+)?");

  static ValueForm of(ColumnType type, boolean hasZonedTimestamps) {
    return switch (type.kind()) {
      case BOOLEAN, INTEGER, ANY -> NUMBER;
      case REAL -> FLOAT;
      case DECIMAL -> ofDecimal(type.size(), type.scale());
      case TIMESTAMP -> hasZonedTimestamps ? ZONED_TIMESTAMP : TEXT;
      case TEXT, DATE, TIME, UUID, CUSTOM -> TEXT;
    };
  }

  /** Decimals are numbers only if no value of their type can lose a digit that way. */
  private static ValueForm ofDecimal(int precision, int scale) {
    if (precision == ColumnType.UNLIMITED) {
      return TEXT;
    } else if (scale == 0) {
      return precision <= INTEGER_DIGITS_MAX ? NUMBER : TEXT;
    }
    return precision <= FLOAT_DIGITS_MAX ? FLOAT : TEXT;
  }

  /**
   * Returns the value for the client. What JSON has no number for is a text in any column.
   *
   * @param stored a number or a string
   * @param text what PostgreSQL writes for it
   */
  Object apply(Object stored, String text) {
    return switch (stored) {
      case Long whole when this == FLOAT && whole == (long) whole.doubleValue() ->
          new NumberWithText(whole.doubleValue(), text);
      case Number number
          when (this == NUMBER || this == FLOAT) && Double.isFinite(number.doubleValue()) ->
          new NumberWithText(number, text);
      case String moment
          when this == ZONED_TIMESTAMP && STORED_TIMESTAMP.matcher(moment).matches() ->
          moment.replace(' ', 'T') + "+00:00";
      default -> text;
    };
  }
}
