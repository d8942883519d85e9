package dev.lockstep.sql.rows;

import dev.lockstep.sql.NextValueFunction;
import java.util.Arrays;
import java.util.stream.IntStream;

/** An UPDATE or DELETE of one table, said again as a query of the rows that it means. Immutable. */
public final class RowChange {
  private final String table;
  private final String source;
  private final int[] parameters;

  private RowChange(SimpleChange change) {
    this.table = change.table;
    this.source =
        change.text.between(change.beginOfTable, change.endOfTable)
            + " "
            + change.text.between(
                change.beginOfWhere, Math.min(change.endOfWhere, change.beginOfLimit))
            + (change.hasLimit()
                ? " " + change.text.between(change.beginOfLimit, change.endOfLimit)
                : "");
    this.parameters =
        IntStream.concat(
                parametersIn(change, change.beginOfWhere, change.endOfWhere),
                parametersIn(change, change.beginOfLimit, change.endOfLimit))
            .toArray();
  }

  private static IntStream parametersIn(SimpleChange change, int from, int to) {
    return IntStream.range(change.text.parametersBefore(from), change.text.parametersBefore(to));
  }

  /**
   * Null unless it has a condition, no subquery and no other table.
   *
   * @param sql a statement that SQLite has compiled
   */
  public static RowChange of(String sql) {
    SimpleChange simple =
        sql.length() > RowAccesses.CHARACTERS_MAX ? null : SimpleChange.of(StatementText.of(sql));
    if (simple == null || simple.use == Use.INSERT) {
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
