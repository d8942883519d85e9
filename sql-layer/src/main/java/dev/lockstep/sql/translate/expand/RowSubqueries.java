package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import java.util.Set;

/**
 * Turns the row of a subquery into JSON before it leaves the subquery, because SQLite has no value
 * for a row. So {@code json_agg((SELECT r FROM (…) r))} selects {@code to_json(r)}.
 */
final class RowSubqueries extends FormExpander {
  private static final Set<String> TAKE_ROWS =
      Set.of("row_to_json", "to_json", "to_jsonb", "json_agg", "jsonb_agg");

  RowSubqueries(ParsedStatement statement) {
    super(statement);
  }

  @Override
  public void query(QueryTree query) throws StatementException {
    super.query(query);
    if (!query.selects().get(0).isValues()) {
      keepLabels(query.selects().get(0).outputs());
    }
  }

  @Override
  public void expression(Expression node) throws StatementException {
    super.expression(node);
    if (node.form() == Form.CALL
        && TAKE_ROWS.contains(node.name())
        && node.operands().size() == 1
        && node.operand(0).form() == Form.SUBQUERY) {
      convertRow(node.operand(0).query());
    }
  }

  private void convertRow(QueryTree query) throws StatementException {
    QueryTree.Select select = query.selects().get(0);
    Expression result = select.outputs().get(0).expression();
    if (query.selects().size() == 1
        && query.orderBy().isEmpty()
        && !select.mergesRows()
        && select.from().stream().anyMatch(join -> result.isWord(nameOf(join)))) {
      replace(result.span(), "to_json(" + sql(result) + ")");
    }
  }
}
