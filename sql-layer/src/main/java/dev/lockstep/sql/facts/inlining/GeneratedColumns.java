package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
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
    StatementTree tree = SqlParser.tryParse(shape.sql());
    columns.addAll(tree);
    if (tree instanceof Definition.AlterTable alter
        && alter.actions().get(0) instanceof Alteration.AddColumn add) {
      columns.add(add.column());
      if (!columns.expressions.isEmpty()) {
        columns.addAll(SqlParser.tryParse(stored.tableDefinition(alter.name().name())));
      }
    }
    return columns.expressions.keySet().stream().map(columns::column).reduce(Size.NONE, Size::plus);
  }

  private void addAll(StatementTree tree) {
    if (tree instanceof Definition.CreateTable table) {
      table.columns().forEach(this::add);
    }
  }

  private void add(Definition.Column column) {
    for (Constraint constraint : column.constraints()) {
      if (constraint.rule() instanceof Constraint.Generated generated && !generated.stored()) {
        expressions.put(SqlNames.lower(column.name()), generated.value());
      }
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
