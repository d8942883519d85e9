package dev.lockstep.calcite.types;

import dev.lockstep.sql.pipeline.inference.Nullability;
import dev.lockstep.sql.pipeline.inference.ParameterTypes;
import dev.lockstep.sql.pipeline.inference.ValueType;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import java.util.HashSet;
import java.util.Set;

/** Types the parameters in LIMIT and OFFSET, which Calcite's validator does not get to see. */
final class LimitParameters extends TreeWalker<RuntimeException> {
  private final ParameterTypes parameters;
  private final Set<Span> limits = new HashSet<>();
  private boolean inLimit;

  LimitParameters(ParameterTypes parameters) {
    this.parameters = parameters;
  }

  @Override
  public void query(QueryTree query) {
    query.limits().forEach(limit -> limits.add(limit.span()));
    super.query(query);
  }

  @Override
  public void expression(Expression node) {
    boolean outer = inLimit;
    inLimit |= limits.contains(node.span());
    if (inLimit && node.form() == Form.PARAMETER) {
      parameters.meets(Integer.parseInt(node.name()), ValueType.BIGINT, Nullability.UNKNOWN);
    }
    super.expression(node);
    inLimit = outer;
  }
}
