package dev.lockstep.sql.statement;

import dev.lockstep.sql.text.SqlNames;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An UPDATE or DELETE that contains a {@code FOR UPDATE} subquery, split around that subquery. A
 * transaction first runs the subquery alone, and then runs the write with the resulting rows in the
 * subquery's place. Parameters in both SQL fragments have explicit numbers, as in {@code ?1}.
 *
 * @param before the SQL before the subquery
 * @param after the SQL after the subquery
 * @param queryParameterCount the highest parameter number in the subquery
 */
public record LockingWrite(String before, String after, Use use, int queryParameterCount) {
  /**
   * How the UPDATE or DELETE uses the subquery's result: as a VALUE after {@code =}, as a LIST
   * after {@code IN}, or as a TABLE anywhere else.
   */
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
