package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.StringJoiner;

/**
 * An UPDATE or DELETE that contains a {@code FOR UPDATE} subquery, split around that subquery. A
 * transaction first runs the subquery alone, and then runs the write with the resulting rows in the
 * subquery's place. Parameters in both SQL fragments have explicit numbers, as in {@code ?1}.
 *
 * @param before the SQL before the subquery
 * @param after the SQL after the subquery
 * @param queryParameterCount the highest parameter number in the subquery
 * @param collations the collation of each column of the subquery
 */
public record LockingWrite(
    String before, String after, Use use, int queryParameterCount, List<String> collations) {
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
  public String withRows(List<ColumnInfo> columns, List<Object[]> rows, List<Object> parameters) {
    List<Object[]> bound =
        rows.isEmpty()
            ? List.<Object[]>of(new Object[columns.size()])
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
    if (columns.size() == 1 && use != Use.TABLE) {
      return before + values + after;
    }
    StringJoiner items = new StringJoiner(", ");
    StringJoiner labelled = new StringJoiner(", ");
    for (int i = 0; i < columns.size(); i++) {
      items.add(item(i, columns.get(i), rows) + " AS c" + i);
      labelled.add("c" + i + " AS " + SqlNames.quoted(columns.get(i).label()));
    }
    // The outer SELECT turns explicit collations into those of columns, which have less precedence.
    return "%sSELECT %s FROM (SELECT %s FROM (VALUES %s))%s%s"
        .formatted(before, labelled, items, values, rows.isEmpty() ? " WHERE 0" : "", after);
  }

  /** Selects a column of VALUES with the affinity and collation that it had in the subquery. */
  private String item(int index, ColumnInfo column, List<Object[]> rows) {
    String value = "column" + (index + 1);
    String type = SqlNames.upper(column.declaredType());
    boolean isText = !type.contains("INT") && type.matches(".*(CHAR|CLOB|TEXT).*");
    Class<?> unchangedByCast = isText ? String.class : Number.class;
    if (!type.matches("|ANY|.*BLOB.*")
        && rows.stream()
            .allMatch(row -> row[index] == null || unchangedByCast.isInstance(row[index]))) {
      value = "CAST(" + value + (isText ? " AS TEXT)" : " AS NUMERIC)");
    }
    return value + " COLLATE " + collations.get(index);
  }
}
