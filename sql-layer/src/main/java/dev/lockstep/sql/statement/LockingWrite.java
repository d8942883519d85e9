package dev.lockstep.sql.statement;

import dev.lockstep.sql.text.SqlNames;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An UPDATE or DELETE that contains a {@code FOR UPDATE} subquery. In a transaction the subquery
 * runs first, and is then replaced by its result rows. All parameters in the SQL fragments are
 * numbered.
 *
 * @param before the SQL before the subquery
 * @param after the SQL after the subquery
 * @param queryParameterCount the highest parameter number in the subquery
 */
public record LockingWrite(String before, String after, Use use, int queryParameterCount) {
  /** How the write uses the subquery: after {@code =}, after {@code IN}, or otherwise. */
  public enum Use {
    VALUE,
    LIST,
    TABLE
  }

  /**
   * Returns the SQL of the write, with the subquery replaced by parameters for the given rows.
   *
   * @param parameters the write's parameters, to which the values of the rows are added
   */
  public String withRows(List<String> labels, List<Object[]> rows, List<Object> parameters) {
    List<Object[]> bound =
        rows.isEmpty()
            ? List.<Object[]>of(new Object[labels.size()])
            : use == Use.VALUE ? rows.subList(0, 1) : rows;
    StringJoiner values = new StringJoiner(", ");
    for (Object[] row : bound) {
      StringJoiner tuple = new StringJoiner(", ", "(", ")");
      for (Object value : row) {
        parameters.add(value);
        tuple.add("?" + parameters.size());
      }
      values.add(tuple.toString());
    }
    if (labels.size() == 1 && use != Use.TABLE) {
      return before + values + after;
    }
    String columns =
        IntStream.range(0, labels.size())
            .mapToObj(i -> "column" + (i + 1) + " AS " + SqlNames.quoted(labels.get(i)))
            .collect(Collectors.joining(", "));
    return before
        + "SELECT "
        + columns
        + " FROM (VALUES "
        + values
        + ")"
        + (rows.isEmpty() ? " WHERE 0" : "")
        + after;
  }
}
