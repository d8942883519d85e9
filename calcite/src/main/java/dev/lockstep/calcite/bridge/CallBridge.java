package dev.lockstep.calcite.bridge;

import static org.apache.calcite.sql.parser.SqlParserPos.ZERO;

import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.fun.SqlTrimFunction;

/** Builds Calcite's nodes for calls of functions, and for windows. */
final class CallBridge {
  private final String sql;
  private final ExpressionBridge expressions;

  CallBridge(String sql, ExpressionBridge expressions) {
    this.sql = sql;
    this.expressions = expressions;
  }

  static SqlOperator function(SqlIdentifier name) {
    return new SqlUnresolvedFunction(
        name, null, null, null, null, SqlFunctionCategory.USER_DEFINED_FUNCTION);
  }

  SqlNode call(Expression node) throws UntranslatableException {
    if (node.detail() instanceof Detail.Raise raise) {
      return node.operands().isEmpty()
          ? Opaque.call(SqlKind.OTHER, 0, "RAISE(" + raise.resolution() + ")")
          : Opaque.call(
              SqlKind.OTHER,
              0,
              "RAISE(" + raise.resolution() + ",",
              expressions.of(node.operand(0)),
              ")");
    } else if (node.detail() instanceof Detail.Keywords keywords) {
      return withKeywords(node, keywords.beforeOperands());
    }

    Detail.Call options = (Detail.Call) node.detail();
    if (options.ignoresNulls()) {
      throw new UntranslatableException("IGNORE NULLS");
    }
    SqlLiteral quantifier = options.distinct() ? SqlSelectKeyword.DISTINCT.symbol(ZERO) : null;
    List<SqlNode> arguments =
        options.star() ? List.of(Identifiers.star(null)) : expressions.list(node.operands());
    SqlNode call = function(nameOf(node)).createCall(quantifier, ZERO, arguments);
    List<Expression> order = sortKeys(node.clauses());
    if (!order.isEmpty()) {
      SqlOperator ordered =
          options.withinGroup() ? SqlStdOperatorTable.WITHIN_GROUP : Operators.ORDERED_CALL;
      call = ordered.createCall(ZERO, call, expressions.list(order));
    }
    for (Expression clause : node.clauses().subList(order.size(), node.clauses().size())) {
      SqlOperator operator =
          clause.form() == Form.WINDOW ? SqlStdOperatorTable.OVER : SqlStdOperatorTable.FILTER;
      call = operator.createCall(ZERO, call, expressions.of(clause));
    }
    return call;
  }

  /** Returns the function's name as written, which shows in labels and in messages. */
  private SqlIdentifier nameOf(Expression call) {
    if (call.name().equals("substring")) {
      // With commas, this is SQLite's function, which counts otherwise than the standard's.
      return Identifiers.word("substr");
    }
    String written = sql.substring(call.span().start(), call.span().start() + call.name().length());
    return SqlNames.same(written, call.name())
        ? Identifiers.word(written)
        : Identifiers.of(call.name());
  }

  private SqlNode withKeywords(Expression node, List<String> words) throws UntranslatableException {
    List<SqlNode> operands = new ArrayList<>();
    for (Expression operand : node.operands()) {
      operands.add(
          operand.form() == Form.KEYWORD ? Literals.unit(operand.name()) : expressions.of(operand));
    }
    String between = String.join(" ", words).strip();
    SqlOperator operator =
        switch (node.name() + " " + between) {
          case "extract FROM" -> SqlStdOperatorTable.EXTRACT;
          case "timestampadd , ," -> SqlStdOperatorTable.TIMESTAMP_ADD;
          case "timestampdiff , ," -> SqlStdOperatorTable.TIMESTAMP_DIFF;
          case "position IN", "position IN FROM" -> SqlStdOperatorTable.POSITION;
          case "substring FROM", "substring FROM FOR", "substring FROM ," ->
              SqlStdOperatorTable.SUBSTRING;
          case "overlay PLACING FROM", "overlay PLACING FROM FOR" -> SqlStdOperatorTable.OVERLAY;
          case "floor TO" -> SqlStdOperatorTable.FLOOR;
          case "ceil TO", "ceiling TO" -> SqlStdOperatorTable.CEIL;
          default -> between.matches("[ ,]*") ? function(nameOf(node)) : null;
        };
    if (operator != null) {
      return operator.createCall(ZERO, operands);
    } else if (node.name().equals("trim") && between.matches("(LEADING |TRAILING |BOTH )?FROM")) {
      return trim(between.equals("FROM") ? "BOTH" : between.replace(" FROM", ""), operands);
    }
    throw new UntranslatableException(SqlNames.upper(node.name()) + " with " + between);
  }

  private static SqlNode trim(String side, List<SqlNode> operands) {
    return SqlStdOperatorTable.TRIM.createCall(
        ZERO,
        SqlTrimFunction.Flag.valueOf(side).symbol(ZERO),
        operands.size() == 1 ? Literals.text(" ") : operands.get(0),
        operands.get(operands.size() - 1));
  }

  /** Builds a window as an opaque call, because Calcite's own node has no GROUPS frames. */
  SqlNode window(Expression node) throws UntranslatableException {
    if (node.detail() instanceof Detail.WindowName window) {
      return Opaque.call(SqlKind.OTHER, 0, Words.name(window.name()));
    }
    Detail.Window window = (Detail.Window) node.detail();
    List<Object> parts = new ArrayList<>(List.of("("));
    if (window.base() != null) {
      parts.add(Words.name(window.base()));
    }
    List<Expression> order = sortKeys(node.operands());
    addKeys(
        parts, "PARTITION BY", node.operands().subList(0, node.operands().size() - order.size()));
    addKeys(parts, "ORDER BY", order);

    Iterator<Expression> offsets = node.clauses().iterator();
    String before = window.unit() + (window.bounds().size() == 2 ? " BETWEEN" : "");
    for (Detail.Bound bound : window.bounds()) {
      parts.add(before);
      if (bound == Detail.Bound.PRECEDING || bound == Detail.Bound.FOLLOWING) {
        parts.add(expressions.of(offsets.next()));
      }
      parts.add(bound.name().replace('_', ' '));
      before = "AND";
    }
    if (window.exclusion() != null) {
      parts.add("EXCLUDE " + window.exclusion().name().replace('_', ' '));
    }
    parts.add(")");
    return Opaque.call(SqlKind.OTHER, 0, parts.toArray());
  }

  private void addKeys(List<Object> parts, String keywords, List<Expression> keys)
      throws UntranslatableException {
    for (int i = 0; i < keys.size(); i++) {
      parts.add(i == 0 ? keywords : ",");
      parts.add(expressions.of(keys.get(i)));
    }
  }

  private static List<Expression> sortKeys(List<Expression> nodes) {
    return nodes.stream().filter(node -> node.form() == Form.SORT_KEY).toList();
  }
}
