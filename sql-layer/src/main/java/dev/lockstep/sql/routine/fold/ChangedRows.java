package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.function.FunctionTable;
import java.util.List;

/** Tells from a write's syntax what it changes. */
final class ChangedRows {

  private ChangedRows() {}

  /** Returns the table that a statement writes, or null. */
  static StatementTree.Target target(StatementTree statement) {
    if (statement instanceof StatementTree.Insert insert) {
      return insert.target();
    } else if (statement instanceof StatementTree.Merge merge) {
      return merge.target();
    }
    return statement instanceof StatementTree.SearchedChange change ? change.target() : null;
  }

  static List<String> columns(List<StatementTree.Assignment> assignments) {
    return assignments.stream().flatMap(each -> each.columns().stream()).toList();
  }

  /** Whether a write certainly has at most one row, for which no other was changed before. */
  static boolean atMostOne(StatementTree write, CatalogTable table) {
    if (write instanceof StatementTree.Insert insert) {
      QueryTree rows = insert.rows();
      return rows == null || (rows.selects().size() == 1 && rows.selects().get(0).isValues());
    }
    List<CatalogTable.Column> key =
        table.columns().stream().filter(column -> column.primaryKey() > 0).toList();
    return write instanceof StatementTree.SearchedChange change
        && change.from().isEmpty()
        && change.where() != null
        && !key.isEmpty()
        && key.stream().allMatch(column -> fixes(change.where(), column.name()));
  }

  private static boolean fixes(Expression condition, String column) {
    Expression test = condition.ungrouped();
    if (test.form() == Form.PREDICATE && test.name().equals("AND")) {
      return test.operands().stream().anyMatch(side -> fixes(side, column));
    }
    return test.form() == Form.COMPARISON
        && test.name().equals("=")
        && test.operand(0).form() == Form.COLUMN
        && SqlNames.same(column, test.operand(0).name())
        && !test.operand(1)
            .contains(node ->
                node.form() == Form.COLUMN
                    || node.form() == Form.QUANTIFIED
                    || node.query() != null
                    || FunctionTable.isVolatileCall(node));
  }
}
