package dev.lockstep.sql.value;

import dev.lockstep.sql.error.SqlState;
import java.util.List;

/**
 * A check on parameter values whose types cannot be inferred from the SQL. PostgreSQL plans a
 * statement for the types of the values that are bound. Lockstep rewrites a statement only once,
 * for all values. This check rejects values for which the rewritten SQL would be wrong.
 *
 * @param numbers the numbers of the parameters, from 1
 */
public record ParameterCheck(Rule rule, List<Integer> numbers) {
  /** What the values must satisfy. */
  public enum Rule {
    /**
     * The parameters must not mix dates and timestamps, because {@code ? = ?} would compare them as
     * strings.
     */
    ONE_DATE_TYPE,
    /** The parameters must not be timestamps, because their expression has been typed as a date. */
    NO_TIMESTAMP,
    /**
     * The parameters must not be numbers, because they are compared as texts: '10' precedes '5'.
     */
    NO_NUMBER,
    /**
     * Like {@link #NO_NUMBER}, but admits booleans, which arrive as 0 and 1. Libraries such as
     * Quartz keep booleans in text columns.
     */
    TEXT_OR_BOOLEAN,
    /**
     * The parameters must not be decimals, because {@code coalesce(qty, ?) / 2} would still use
     * integer division for {@code qty}.
     */
    NO_DECIMAL
  }

  /** Checks one row of bound values. */
  public void check(Object[] row) throws InvalidValueException {
    boolean hasDate = false;
    boolean hasTimestamp = false;
    for (int number : numbers) {
      Object value = row[number - 1];
      if (rule == Rule.NO_DECIMAL && value instanceof Double) {
        throw refusal(number, "is a decimal in place of an integer that may be divided", "NUMERIC");
      } else if (value instanceof Number
          && (rule == Rule.NO_NUMBER
              || (rule == Rule.TEXT_OR_BOOLEAN && !value.equals(0L) && !value.equals(1L)))) {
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
