package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Rows;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeNames;
import dev.lockstep.sql.type.Typed;
import dev.lockstep.sql.type.function.Application;
import dev.lockstep.sql.type.function.Operators;
import dev.lockstep.sql.type.paraphrase.Paraphrases;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Binds comparisons, whose sides may be rows, subqueries, or quantified lists and arrays. */
record ComparisonBinder(ExpressionBinder expressions) {
  static boolean binds(Expression node) {
    return node.form() == Form.COMPARISON || isQuantified(node);
  }

  private static boolean isQuantified(Expression node) {
    return node.operands().size() > 1 && node.operand(1).form() == Form.QUANTIFIED;
  }

  Bound bind(Expression node, Scope scope) throws StatementException, SQLException {
    if (node.testsArray()) {
      return withArray(node, scope);
    } else if (node.form() != Form.COMPARISON) {
      String test = Operators.symbolOf(node) + " " + Operators.nameOf(node);
      throw expressions.located(
          Refusal.unsupported(
              test + " takes only an array; for a query, write " + test + " (ARRAY(SELECT …))"),
          node.span());
    }
    List<Bound> sides = new ArrayList<>();
    for (int i = 0; i < node.operands().size(); i++) {
      Expression side = node.operand(i);
      if (side.form() == Form.QUANTIFIED) {
        sides.add(new Bound(side, expressions.source(), SqlType.DYNAMIC, members(side, scope)));
      } else if (i == 1 && node.name().endsWith("IN") && node.operands().size() == 2) {
        sides.add(set(side, scope));
      } else {
        sides.add(
            ExpressionBinder.checked(
                expressions.requireValue(expressions.operand(node, i, scope))));
      }
    }
    ExpressionBinder.refuseOtherPrecedence(node, sides);
    new ComparedOids(expressions, node, scope).alignSides(sides);
    Bound comparison = new Bound(node, expressions.source(), SqlType.BOOLEAN, sides);
    check(node, Rows.sidesOf(comparison).stream().map(Rows::valuesOf).toList());
    return comparison;
  }

  private static boolean isMembership(Expression node) {
    return Operators.symbolOf(node).equals(Operators.nameOf(node).equals("ALL") ? "<>" : "=");
  }

  private void check(Expression node, List<List<? extends Typed>> rows) throws StatementException {
    int width = rows.stream().mapToInt(List::size).min().orElse(0);
    if (width > 0 && rows.stream().anyMatch(row -> row.size() != width)) {
      throw expressions.located(
          Refusal.of(
              Refusal.SYNTAX, "the sides of the comparison have different numbers of columns"),
          node.span());
    }
    for (int i = 0; i < width; i++) {
      List<Typed> column = new ArrayList<>();
      for (List<? extends Typed> row : rows) {
        column.add(row.get(i));
      }
      CommonTypes.checkComparison(node.name(), column);
    }
  }

  private List<Bound> members(Expression quantified, Scope scope)
      throws StatementException, SQLException {
    List<Bound> members = new ArrayList<>();
    for (Expression member : quantified.operands()) {
      members.add(
          quantified.operands().size() == 1
              ? set(member, scope)
              : expressions.value(member, scope));
    }
    return members;
  }

  /** Binds the only member of a list, which stands for all rows if it is a subquery. */
  private Bound set(Expression member, Scope scope) throws StatementException, SQLException {
    if (member.ungrouped().form() != Form.SUBQUERY) {
      return expressions.value(member, scope);
    } else if (member.form() == Form.SUBQUERY) {
      return expressions.requireValue(expressions.subquery(member, Subquery.Role.SET, scope));
    }
    Bound inner = set(member.operand(0), scope);
    return new Bound(member, expressions.source(), inner.type(), List.of(inner));
  }

  /** Binds {@code value = ANY (array)}. If the elements are listed, it is a test with IN. */
  private Bound withArray(Expression node, Scope scope) throws StatementException, SQLException {
    Expression array = node.operand(1).operand(0);
    List<Bound> operands = new ArrayList<>();
    operands.add(
        ExpressionBinder.checked(expressions.requireValue(expressions.operand(node, 0, scope))));
    String test = Operators.symbolOf(node) + " " + Operators.nameOf(node);
    List<Expression> casts = new ArrayList<>();
    Expression list = array.ungrouped();
    while ((list.form() == Form.CAST || list.form() == Form.POSTFIX_CAST)
        && TypeNames.elementOf(list.name()) != null) {
      casts.add(list);
      list = list.operand(0).ungrouped();
    }
    if (list.form() != Form.ARRAY || list.operands().isEmpty() || !isMembership(node)) {
      operands.add(expressions.value(array, scope));
      new ComparedOids(expressions, node, scope).alignWithArray(operands);
      return expressions.apply(node, operands, List.of(), scope);
    }
    for (Expression member : list.operands()) {
      operands.add(expressions.value(member, scope));
    }
    Template members = Paraphrases.inList(!test.equals("= ANY"), list.operands().size(), casts);
    Application call =
        new Application(test, node, operands, List.of(), operands, expressions.site());
    return expressions.inliner().inline(members, call, scope).inlinedFor(node);
  }
}
