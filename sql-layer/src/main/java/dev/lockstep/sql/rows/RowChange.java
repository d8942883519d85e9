package dev.lockstep.sql.rows;

import dev.lockstep.sql.NextValueFunction;
import java.util.Arrays;
import java.util.stream.IntStream;

/** An UPDATE or DELETE of one table, said again as a query of the rows that it means. Immutable. */
public final class RowChange {
  private final String table;
  private final String source;
  private final int[] parameters;

  private RowChange(SimpleStatement change) {
    boolean limited = change.beginOfLimit < change.endOfLimit;
    this.table = change.table;
    this.source =
        change.text(change.beginOfTable, change.endOfTable)
            + " "
            + change.text(change.beginOfWhere, Math.min(change.endOfWhere, change.beginOfLimit))
            + (limited ? " " + change.text(change.beginOfLimit, change.endOfLimit) : "");
    this.parameters =
        IntStream.concat(
                parametersIn(change, change.beginOfWhere, change.endOfWhere),
                parametersIn(change, change.beginOfLimit, change.endOfLimit))
            .toArray();
  }

  private static IntStream parametersIn(SimpleStatement change, int from, int to) {
    return IntStream.range(change.parametersBefore(from), change.parametersBefore(to));
  }

  /**
   * Null unless it has a condition, no subquery and no other table.
   *
   * @param sql a statement that SQLite has compiled
   */
  public static RowChange of(String sql) {
    SimpleStatement simple =
        sql.length() > RowAccesses.CHARACTERS_MAX ? null : SimpleStatement.of(sql);
    if (simple == null || (simple.use != Use.UPDATE && simple.use != Use.DELETE)) {
      return null;
    }
    RowChange change = new RowChange(simple);
    // The query would write.
    return NextValueFunction.isCalledBy(change.source) ? null : change;
  }

  /** In lower case. */
  public String table() {
    return table;
  }

  /** The query of an expression for each row. */
  public String query(String expression) {
    return "SELECT " + expression + " FROM " + source;
  }

  /** Those of the statement's parameters that the query has. */
  public Object[] parameters(Object[] all) {
    return Arrays.stream(parameters).mapToObj(i -> all[i]).toArray();
  }
}
