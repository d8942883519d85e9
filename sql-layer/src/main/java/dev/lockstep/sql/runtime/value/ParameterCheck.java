package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.error.SqlState;
import java.math.BigDecimal;
import java.util.List;

/**
 * A check on parameter values whose types cannot be inferred from the SQL. If a client does not
 * tell the types, one translation must serve all values. This check rejects the values for which
 * that translation would be wrong.
 *
 * @param numbers the numbers of the parameters, from 1
 */
public record ParameterCheck(Rule rule, List<Integer> numbers) {
  /** A restriction on the types of the values that may be bound to the checked parameters. */
  public enum Rule {
    /**
     * The bound values must not include both a date and a timestamp. {@code ? = ?} compares them as
     * strings, so a date would not equal midnight of the same day.
     */
    ONE_DATE_TYPE,
    /**
     * The bound values must not be timestamps, because the statement was rewritten on the
     * assumption that they are plain dates.
     */
    NO_TIMESTAMP,
    /**
     * The parameters must not be numbers or booleans, because they are compared as texts: '10'
     * precedes '5'.
     */
    NO_NUMBER,
    /**
     * The bound values must not be typed values, because the SQL converts them to text after their
     * types are lost: true would become '1'.
     */
    NO_TYPED_VALUE,
    /**
     * The bound values must not be floating-point numbers, because the SQL would compute or round
     * them as decimals.
     */
    NO_FLOATING_POINT,
    /**
     * The bound values must not be decimals of more than 15 digits. Those are bound as texts, which
     * SQLite sorts after all numbers.
     */
    NO_LONG_DECIMAL,
    /**
     * The bound values must not be decimals. In {@code coalesce(qty, ?) / 2}, a decimal parameter
     * should make the division a decimal one, but SQLite would still truncate the quotient whenever
     * it uses the integer {@code qty}.
     */
    NO_DECIMAL,
    /**
     * Refuses no value. It marks a parameter whose cast makes the SQL convert a text beside it, as
     * in {@code coalesce(name, CAST(? AS UUID))}. A node must not add such a cast, because the text
     * may not fit the type.
     */
    CAST_CONVERTS_TEXT
  }

  /** Checks one row of bound values. */
  public void check(Object[] row) throws InvalidValueException {
    boolean hasDate = false;
    boolean hasTimestamp = false;
    for (int number : numbers) {
      Object value = row[number - 1];
      if (rule == Rule.NO_DECIMAL && value instanceof Number && !(value instanceof Long)) {
        throw refusal(number, "is a decimal in place of an integer that may be divided", "NUMERIC");
      } else if (rule == Rule.NO_FLOATING_POINT && TypedValues.isFloatingPoint(value)) {
        throw refusal(
            number, "is a floating-point number in place of a decimal", "DOUBLE PRECISION");
      } else if (rule == Rule.NO_LONG_DECIMAL && TypedValues.isLongDecimal(value)) {
        throw refusal(number, "has more than 15 digits", "DECIMAL(p,s)");
      } else if (rule == Rule.NO_TYPED_VALUE
          && (value instanceof Boolean
              || value instanceof BigDecimal
              || TypedValues.isFloatingPoint(value))) {
        throw refusal(number, "loses its type before it becomes a text", "TEXT");
      } else if (rule == Rule.NO_NUMBER && (value instanceof Number || value instanceof Boolean)) {
        throw new InvalidValueException(
            SqlState.DATATYPE_MISMATCH.code(),
            "parameter "
                + number
                + " is a number or boolean that is compared with a text; cast the text, or bind a"
                + " string");
      } else if (rule == Rule.NO_TIMESTAMP
          && value instanceof String text
          && Timestamps.isStored(text, ColumnType.SECOND_SCALE_MAX)) {
        throw refusal(number, "is a timestamp in place of a date", "TIMESTAMP");
      } else if (rule == Rule.ONE_DATE_TYPE && value instanceof String text) {
        hasDate |= Timestamps.isStoredDate(text);
        hasTimestamp |= Timestamps.isStored(text, ColumnType.SECOND_SCALE_MAX);
        if (hasDate && hasTimestamp) {
          throw refusal(
              number, "has no type in a comparison of a date with a timestamp", "TIMESTAMP");
        }
      }
    }
  }

  private static InvalidValueException refusal(int number, String cause, String type) {
    return new InvalidValueException(
        SqlState.DATATYPE_MISMATCH.code(),
        "parameter " + number + " " + cause + "; write CAST(? AS " + type + ")");
  }
}
