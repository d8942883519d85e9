package dev.lockstep.calcite.standard;

import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlPivot;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUnpivot;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * Translates PIVOT, which turns values into columns, and UNPIVOT, which turns columns into rows.
 */
final class Pivots {
  private static final String SOURCE = "lockstep_source";

  private final Rewriter rewriter;

  Pivots(Rewriter rewriter) {
    this.rewriter = rewriter;
  }

  /**
   * Translates PIVOT to a SELECT with one filtered aggregate per new column. The SELECT groups by
   * all input columns that the PIVOT clause does not mention. The caller must already have
   * translated PIVOT's input query.
   */
  SqlNode rows(SqlPivot pivot) throws SQLException, UntranslatableException {
    rewriter.rewriteList(pivot.aggList);
    rewriter.rewriteList(pivot.axisList);
    List<SqlNode> items = new ArrayList<>(remaining(pivot.query, pivot.usedColumnNames()));
    SqlNodeList group = items.isEmpty() ? null : Nodes.list(items);
    pivot.forEachNameValues((valueName, values) ->
        pivot.forEachAgg((aggregateName, aggregate) ->
            items.add(
                Nodes.as(
                    filtered((SqlCall) aggregate, pivot.axisList, values),
                    aggregateName == null ? valueName : valueName + "_" + aggregateName))));
    SqlSelect select = Nodes.select(Nodes.list(items), source(pivot.query), null);
    select.setGroupBy(group);
    return select;
  }

  private static SqlNode filtered(SqlCall aggregate, SqlNodeList axes, SqlNodeList values) {
    SqlNode condition = null;
    for (int i = 0; i < axes.size(); i++) {
      condition =
          Nodes.and(
              condition,
              SqlStdOperatorTable.EQUALS.createCall(Nodes.POS, axes.get(i), values.get(i)));
    }
    SqlNode filter = condition;
    // In the standard mode, the aggregate may stand inside a conversion or a check.
    return aggregate.accept(
        new SqlShuttle() {
          @Override
          public SqlNode visit(SqlCall call) {
            return GroupingSets.isAggregate(call)
                ? SqlStdOperatorTable.FILTER.createCall(Nodes.POS, call, filter)
                : super.visit(call);
          }
        });
  }

  private List<SqlNode> remaining(SqlNode query, Set<String> used)
      throws UntranslatableException, SQLException {
    Set<String> without = new TreeSet<>(SqlNames.ORDER);
    without.addAll(used);
    List<SqlNode> columns = new ArrayList<>();
    for (String column :
        rewriter.labels(Nodes.select(Nodes.list(Nodes.star()), source(query), null))) {
      if (!without.contains(column)) {
        columns.add(Nodes.name(column));
      }
    }
    return columns;
  }

  private static SqlNode source(SqlNode query) {
    return query instanceof SqlIdentifier || query.getKind() == SqlKind.AS
        ? query
        : SqlStdOperatorTable.AS.createCall(Nodes.POS, query, Nodes.name(SOURCE));
  }

  /**
   * Translates UNPIVOT to a union of SELECTs, one for each column or group of columns that it turns
   * into rows. The caller must already have translated UNPIVOT's input query.
   */
  SqlNode columns(SqlUnpivot unpivot) throws UntranslatableException, SQLException {
    List<SqlNode> kept = remaining(unpivot.query, unpivot.usedColumnNames());
    SqlNode[] union = new SqlNode[1];
    unpivot.forEachNameValues((columns, names) -> {
      List<SqlNode> items = new ArrayList<>(kept);
      SqlNodeList labels = names == null ? named(columns) : names;
      for (int i = 0; i < unpivot.axisList.size(); i++) {
        items.add(Nodes.as(labels.get(i), name(unpivot.axisList.get(i))));
      }
      SqlNode present = null;
      for (int i = 0; i < unpivot.measureList.size(); i++) {
        items.add(Nodes.as(columns.get(i), name(unpivot.measureList.get(i))));
        SqlNode notNull = SqlStdOperatorTable.IS_NOT_NULL.createCall(Nodes.POS, columns.get(i));
        present =
            present == null
                ? notNull
                : SqlStdOperatorTable.OR.createCall(Nodes.POS, present, notNull);
      }
      SqlSelect select =
          Nodes.select(
              Nodes.list(items), source(unpivot.query), unpivot.includeNulls ? null : present);
      union[0] =
          union[0] == null
              ? select
              : SqlStdOperatorTable.UNION_ALL.createCall(Nodes.POS, union[0], select);
    });
    return union[0];
  }

  private static String name(SqlNode identifier) {
    return ((SqlIdentifier) identifier).getSimple();
  }

  /** Returns the default UNPIVOT labels: the column names as string literals. */
  private static SqlNodeList named(SqlNodeList columns) {
    return Nodes.list(
        columns.stream()
            .map(column -> (SqlNode) Nodes.text(((SqlIdentifier) column).getSimple()))
            .toList());
  }
}
