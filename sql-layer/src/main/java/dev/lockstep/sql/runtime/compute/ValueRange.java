package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.InvalidValueException;

/**
 * A range of numbers outside which SQLite and PostgreSQL give different results. The SQL function
 * {@code lockstep_within(value, 'NAME')} returns the value, or fails if it is outside the range.
 */
public enum ValueRange {
  FINITE(
      -Double.MAX_VALUE,
      Double.MAX_VALUE,
      "a floating-point result is not finite; scale the operands down"),
  SHIFT_32(0, 31, "an INTEGER can be shifted by 0 to 31 bits; cast it to BIGINT for more"),
  SHIFT_64(0, 63, "a BIGINT can be shifted by 0 to 63 bits"),
  SHIFTED_16(Short.MIN_VALUE, Short.MAX_VALUE, "<< overflows a SMALLINT; cast it to BIGINT"),
  SHIFTED_32(Integer.MIN_VALUE, Integer.MAX_VALUE, "<< overflows an INTEGER; cast it to BIGINT"),
  ROW_OFFSET(
      0,
      Integer.MAX_VALUE,
      "the offset of lag() or lead() is out of range; for a negative offset, use the other"
          + " function"),
  ARRAY_LENGTH(
      0, Integer.MAX_VALUE, "json_array_length() needs an array; test the value with json_type()");

  private final double min;
  private final double max;
  private final String message;

  ValueRange(double min, double max, String message) {
    this.min = min;
    this.max = max;
    this.message = message;
  }

  public boolean contains(double number) {
    return number >= min && number <= max;
  }

  /** Returns a condition in plain SQLite that is true if the value is outside this range. */
  public String violationSql(String value) {
    return this == FINITE
        ? "abs(" + value + ") = 9e999"
        : "(" + value + ") NOT BETWEEN " + (long) min + " AND " + (long) max;
  }

  /** Returns the error for a value outside this range. */
  public InvalidValueException error() {
    return new InvalidValueException(InvalidValueException.OUT_OF_RANGE, message);
  }

  static Object check(Object value, Object rangeName) throws InvalidValueException {
    double number =
        value instanceof Number given
            ? given.doubleValue()
            : Decimals.nearestReal(Decimals.of(value));
    for (ValueRange range : values()) {
      if (range.name().equals(rangeName)) {
        if (!range.contains(number)) {
          throw range.error();
        }
        return value;
      }
    }
    throw StandardFunctions.invalidArgument("the second argument must name a range");
  }
}
