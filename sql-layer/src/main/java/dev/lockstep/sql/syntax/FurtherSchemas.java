package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.Set;

/** Refuses a schema that has not been resolved, where a translation would drop its name. */
public final class FurtherSchemas extends TreeWalker<StatementException> {
  private FurtherSchemas() {}

  public static void refuseIn(StatementTree tree) throws StatementException {
    new FurtherSchemas().statement(tree);
  }

  @Override
  public void statement(StatementTree tree) throws StatementException {
    if (tree instanceof Definition.CreateIndex index) {
      refuse(index.table().schema(), index.table().span());
    }
    super.statement(tree);
  }

  @Override
  protected void constraint(Constraint constraint) throws StatementException {
    if (constraint.rule() instanceof Constraint.ForeignKey key) {
      refuse(key.parent().schema(), key.parent().span());
    }
    super.constraint(constraint);
  }

  @Override
  public void expression(Expression node) throws StatementException {
    if (node.form() == Form.NEXT_VALUE) {
      refuse(node.qualifier(), node.span());
    }
    super.expression(node);
  }

  private static void refuse(String schema, Span place) throws StatementException {
    if (schema != null
        && !Set.of("main", "public", "temp", "pg_temp").contains(SqlNames.lower(schema))) {
      throw Refusal.of(SqlState.INVALID_SCHEMA_NAME, "there is no schema " + schema).at(place);
    }
  }
}
