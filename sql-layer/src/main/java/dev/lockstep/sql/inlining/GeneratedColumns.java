package dev.lockstep.sql.inlining;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementShape;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/** Estimates the size of a table's virtual columns, which SQLite computes anew at each use. */
final class GeneratedColumns {
  private final Map<String, Expression> expressions = new HashMap<>();
  private final Map<String, Size> sizes = new HashMap<>();

  private GeneratedColumns() {}

  /** Returns the size of all virtual columns if the statement defines one. */
  static Size sizeAfter(StatementShape shape, StoredSources stored) throws SQLException {
    GeneratedColumns columns = new GeneratedColumns();
    if (shape.word(0).equals("CREATE")) {
      columns.readTable(shape);
    } else if (shape.word(0).equals("ALTER")) {
      int table = shape.isSymbol(3, '.') ? 4 : 2;
      columns.readColumns(shape, table + (shape.word(table + 2).equals("COLUMN") ? 3 : 2));
      if (!columns.expressions.isEmpty()) {
        columns.readTable(StatementShape.of(stored.tableDefinition(shape.text(table))));
      }
    }
    return columns.expressions.keySet().stream().map(columns::column).reduce(Size.NONE, Size::plus);
  }

  private void readTable(StatementShape shape) {
    for (int i = 0; i < shape.tokens().size() && !shape.word(i).equals("AS"); i++) {
      if (shape.isSymbol(i, '(')) {
        readColumns(shape, i + 1);
        return;
      }
    }
  }

  private void readColumns(StatementShape shape, int first) {
    int[] closing = shape.endsOfParentheses();
    int name = first;
    for (int i = first; i < closing.length; i = Math.max(i, closing[i]) + 1) {
      if (shape.isSymbol(i, ',')) {
        name = i + 1;
      } else if (shape.isSymbol(i, '(')
          && shape.word(i - 1).equals("AS")
          && !shape.word(closing[i] + 1).equals("STORED")) {
        add(
            shape.text(name),
            shape
                .sql()
                .substring(shape.tokens().get(i).start(), shape.tokens().get(closing[i]).end()));
      }
    }
  }

  private void add(String name, String expression) {
    if (SqlParser.tryParse("VALUES " + expression) instanceof StatementTree.Read row) {
      row.query()
          .selects()
          .get(0)
          .outputs()
          .forEach(value -> expressions.put(SqlNames.lower(name), value.expression()));
    }
  }

  private Size column(String name) {
    // The placeholder ends a cycle of columns, which SQLite then reports.
    if (sizes.putIfAbsent(name, Size.LEAF) == null && expressions.containsKey(name)) {
      sizes.put(name, expression(expressions.get(name)));
    }
    return sizes.get(name);
  }

  private Size expression(Expression expression) {
    if (expression.form() == Expression.Form.COLUMN) {
      return column(SqlNames.lower(expression.name()));
    }
    Size operands = Size.NONE;
    for (Expression operand : expression.operands()) {
      operands = operands.plus(expression(operand.ungrouped()));
    }
    return operands.withOperator();
  }
}
