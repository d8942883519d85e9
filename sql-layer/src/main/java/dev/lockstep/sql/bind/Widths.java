package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Rows;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import java.util.List;

/** Refuses rows that have the wrong number of columns for their place. */
final class Widths {
  private Widths() {}

  /** Checks that all parts of a UNION or VALUES have as many results as the first. */
  static void checkCompound(QueryTree query, List<BoundSelect> selects) throws StatementException {
    Relation first = selects.get(0).results().relation();
    for (int i = 1; i < selects.size() && first.complete(); i++) {
      Relation other = selects.get(i).results().relation();
      if (other.complete() && other.columns().size() != first.columns().size()) {
        QueryTree.Connector connector = query.connectors().get(i - 1);
        throw Refusal.of(
            SqlState.SYNTAX_ERROR,
            connector == QueryTree.Connector.NEXT_ROW
                ? "all VALUES must have the same number of terms"
                : "SELECTs to the left and right of "
                    + connector.name().replace('_', ' ')
                    + " do not have the same number of result columns");
      }
    }
  }

  /** Refuses a row, or a subquery of several columns, in the place of one value. */
  static void requireSingle(Bound value) throws StatementException {
    Bound inner = value.ungrouped();
    int width =
        inner.form() == Form.SUBQUERY || inner.form() == Form.ROW ? Rows.valuesOf(inner).size() : 1;
    if (width > 1) {
      throw Refusal.of(
          SqlState.SYNTAX_ERROR,
          inner.form() == Form.ROW
              ? "row value misused"
              : "sub-select returns " + width + " columns - expected 1");
    }
  }

  /** Checks the rows of an INSERT against the columns that it names, or else against the table. */
  static void checkInsert(StatementTree.Insert insert, int columns, Relation rows)
      throws StatementException {
    int values = rows.columns().size();
    if (!rows.complete() || values == columns) {
      return;
    }
    throw insert.columns().isEmpty()
        ? Refusal.of(
            SqlState.SYNTAX_ERROR,
            "table %s has %s columns but %s values were supplied"
                .formatted(insert.target().table(), columns, values))
        : mismatch(values + " values for " + columns + " columns");
  }

  static void checkAssignment(int columns, Bound value) throws StatementException {
    int values = Rows.valuesOf(value).size();
    if (columns == 1) {
      requireSingle(value);
    } else if (values > 0 && values != columns) {
      throw mismatch(columns + " columns assigned " + values + " values");
    }
  }

  /** A common table may name fewer columns than it has, but not more. */
  static void checkNames(QueryTree.CommonTable table, Relation rows) throws StatementException {
    if (rows.complete() && table.columns().size() > rows.columns().size()) {
      throw mismatch(
          "table %s has %s values for %s columns"
              .formatted(table.name(), rows.columns().size(), table.columns().size()));
    }
  }

  private static StatementException mismatch(String message) {
    return Refusal.of(SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION, message);
  }
}
