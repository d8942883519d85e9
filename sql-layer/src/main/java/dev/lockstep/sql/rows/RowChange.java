package dev.lockstep.sql.rows;

import dev.lockstep.sql.NextValueFunction;
import java.util.Arrays;

/** An UPDATE or DELETE of one table, said again as a query of the rows that it means. Immutable. */
public final class RowChange {
  private final String table;
  private final String source;
  private final int firstParameter;
  private final int endOfParameters;

  private RowChange(SimpleStatement change) {
    this.table = change.table;
    this.source =
        change.text(change.beginOfTable, change.endOfTable)
            + " "
            + change.text(change.beginOfWhere, change.endOfWhere);
    this.firstParameter = change.parametersBefore(change.beginOfWhere);
    this.endOfParameters = change.parametersBefore(change.endOfWhere);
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
    return Arrays.copyOfRange(all, firstParameter, endOfParameters);
  }
}
