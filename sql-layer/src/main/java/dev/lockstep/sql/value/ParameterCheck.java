package dev.lockstep.sql.value;

import dev.lockstep.sql.error.SqlState;
import java.util.List;

/**
 * A condition on bound values whose types a statement does not reveal. PostgreSQL plans a statement
 * for the types of its values, whereas a node rewrites it once for all values. Values that would
 * need another rewriting are refused.
 *
 * @param numbers the numbers of the parameters, from 1
 */
public record ParameterCheck(Rule rule, List<Integer> numbers) {
  /** What the values must satisfy. */
  public enum Rule {
    /** Dates and timestamps are not mixed, because {@code ? = ?} compares them as texts. */
    ONE_DATE_TYPE,
    /** No value is a decimal, because {@code coalesce(qty, ?) / 2} divides qty as an integer. */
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
