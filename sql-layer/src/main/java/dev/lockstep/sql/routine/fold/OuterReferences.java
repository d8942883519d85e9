package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.routine.variable.VisibleColumns;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.function.FunctionTable;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds what ties an expression to the query in which it stands. */
final class OuterReferences {

  private OuterReferences() {}

  /** Whether an expression may change its meaning inside a subquery with some of these aliases. */
  static boolean mayBeCaptured(String sql, Set<String> aliases) {
    Expression expression;
    try {
      expression = new SqlParser(sql, Dialect.EXTENDED).parseExpression();
    } catch (StatementException onlyForSqlite) {
      return true;
    }
    return usesOtherRows(expression)
        || columns(expression).stream()
            .map(Expression::qualifier)
            .anyMatch(table -> table == null || aliases.contains(SqlNames.lower(table)));
  }

  /** Whether an expression has an aggregate or a window function. */
  static boolean usesOtherRows(Expression expression) {
    return expression.contains(
        node -> isAggregate(node) || (node.form() == Form.CALL && !node.clauses().isEmpty()));
  }

  static boolean isAggregate(Expression node) {
    return node.isAggregateCall() || FunctionTable.isAggregateCall(node);
  }

  static boolean isBinding(Expression node) {
    return node.form() == Form.COLUMN && node.name().startsWith(Bindings.PREFIX);
  }

  /** Returns the references to columns, including those in subqueries. */
  static List<Expression> columns(Expression expression) {
    List<Expression> columns = new ArrayList<>();
    new TreeWalker<RuntimeException>() {
      @Override
      public void expression(Expression node) {
        if (node.form() == Form.COLUMN
            && !isBinding(node)
            && !node.name().matches("(?i)true|false")) {
          columns.add(node);
        }
        super.expression(node);
      }
    }.expression(expression);
    return columns;
  }

  /** Returns any column of a source in FROM, or null if none is known by name. */
  static String anyColumn(
      QueryTree.Join join, List<QueryTree.CommonTable> commonTables, Catalog catalog)
      throws SQLException {
    String table =
        join.alias() == null && join.source() instanceof QueryTree.Named named
            ? named.name()
            : join.alias();
    return VisibleColumns.columnsIn(join, commonTables, catalog).stream()
        .filter(column -> table != null && column != null)
        .findFirst()
        .map(column -> qualified(table, column))
        .orElse(null);
  }

  static String qualified(String table, String column) {
    return Words.name(table) + "." + Words.name(column);
  }
}
