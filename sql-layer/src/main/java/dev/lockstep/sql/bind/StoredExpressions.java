package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Meaning;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.legacy.MarkedTypes;
import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.Clocks;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.SqlType.Trait;
import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.function.SqlFunction;
import dev.lockstep.sql.type.paraphrase.Paraphrases;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Binds the parts of a stored definition that are lowered already. A marker tells their type, and
 * they stay as they are. But their columns must still exist, with the same decimal places.
 */
record StoredExpressions(ExpressionBinder expressions) {
  /** Returns null for a node that is not lowered yet. */
  @Nullable Bound read(Expression node, Scope scope) throws StatementException, SQLException {
    if (node.isCallOf("replace")) {
      Clocks.Clock clock = Clocks.storedAs(node.span().in(expressions.source()));
      return clock == null
          ? null
          : expressions.bind(Paraphrases.clock(clock).body(), scope).inlinedFor(node);
    }
    SqlType marked = MarkedTypes.typeOf(node);
    if (marked == null) {
      return null;
    }
    Bound marker = lowered(node, scope);
    return marker.withType(
        marked.is(Kind.TIMESTAMP) && isInstant(marker) ? marked.with(Trait.ZONED, true) : marked);
  }

  private Bound lowered(Expression node, Scope scope) throws StatementException, SQLException {
    if (node.query() != null) {
      return expressions.subquery(node, Subquery.Role.SET, scope);
    } else if (node.form() == Form.COLUMN || node.form() == Form.PARAMETER) {
      return expressions.bind(node, scope);
    }
    SqlFunction function = node.form() == Form.CALL ? FunctionTable.find(node.name()) : null;
    Bound bound =
        new Bound(
            node,
            expressions.source(),
            SqlType.DYNAMIC,
            allLowered(node.operands(), scope),
            allLowered(node.clauses(), scope),
            new Meaning.Lowered(
                FunctionTable.isAggregateCall(node), function != null && function.isVolatile()));
    if (node.form() == Form.CAST && node.name().startsWith(Calculation.UNITS_TYPE)) {
      checkUnits(bound);
    }
    return bound;
  }

  private List<Bound> allLowered(List<Expression> nodes, Scope scope)
      throws StatementException, SQLException {
    List<Bound> all = new ArrayList<>();
    for (Expression node : nodes) {
      all.add(lowered(node, scope));
    }
    return all;
  }

  private static void checkUnits(Bound cast) throws StatementException {
    Bound value = cast.operand(0);
    while (!value.operands().isEmpty()
        && (value.isCallOf("round") || value.name().equals("*") || value.form() == Form.GROUP)) {
      value = value.operand(0);
    }
    if (value.form() == Form.COLUMN && !cast.name().endsWith("(" + value.type().scale() + ")")) {
      throw Refusal.of(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "a stored expression was written for another scale of "
              + value.column()
              + "; drop its view, trigger, index or constraint, and create it again");
    }
  }

  /** Whether lowered SQL gives an instant. The marker around date arithmetic does not tell. */
  private static boolean isInstant(Bound node) {
    Clocks.Clock clock =
        node.isCallOf("replace") ? Clocks.storedAs(node.syntax().span().in(node.source())) : null;
    if (node.form() == Form.NOW) {
      return node.name().equals("CURRENT_TIMESTAMP");
    } else if (clock != null) {
      return clock == Clocks.Clock.CURRENT_TIMESTAMP;
    } else if (!(node.meaning() instanceof Meaning.Lowered)) {
      return node.type().hasZone();
    }
    SqlType marked = node.form() == Form.CAST ? MarkedTypes.read(node.name()) : null;
    if (marked != null) {
      return marked.hasZone()
          || (marked.is(Kind.TIMESTAMP)
              && node.operand(0).isCallOf("lockstep_datetime")
              && isInstant(node.operand(0)));
    }
    return node.operands().stream()
        .anyMatch(operand -> operand.form() != Form.CONDITION && isInstant(operand));
  }
}
