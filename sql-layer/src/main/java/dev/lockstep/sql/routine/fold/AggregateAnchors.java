package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps each aggregate of a body in its own query. In SQL, an aggregate that mentions only columns
 * of an outer query belongs to that query. Folding gives such columns to variables and volatile
 * calls. So an aggregate that has these, and no column, gets a mention of its own FROM clause.
 */
final class AggregateAnchors extends TreeWalker<RuntimeException> {

  private record Unanchored(Expression call, List<QueryTree.Join> from) {}

  private final String sql;
  private final List<Unanchored> found = new ArrayList<>();
  private final List<QueryTree.CommonTable> commonTables = new ArrayList<>();
  private List<QueryTree.Join> from = List.of();

  private AggregateAnchors(String sql) {
    this.sql = sql;
  }

  /** Takes a query of a body, whose variables have been replaced. */
  static ParsedStatement addedTo(ParsedStatement query, Catalog catalog)
      throws StatementException, SQLException {
    AggregateAnchors walker = new AggregateAnchors(query.sql());
    walker.statement(query.tree());
    if (walker.found.isEmpty()) {
      return query;
    }
    EditedText text = new EditedText(query.sql());
    for (Unanchored each : walker.found) {
      Expression call = each.call();
      String column =
          each.from().isEmpty()
              ? null
              : OuterReferences.anyColumn(each.from().get(0), walker.commonTables, catalog);
      if (column == null
          || call.operands().isEmpty()
          || call.operand(0).form() == Expression.Form.STAR) {
        throw Refusal.unsupported(call.name() + "() needs a column here, and not only variables");
      }
      Span argument = call.operand(0).span();
      text.replace(argument, Fragment.after(List.of(column), text.current(argument)));
    }
    return ParsedStatement.of(text.current(), Dialect.EXTENDED);
  }

  @Override
  protected void commonTable(QueryTree.CommonTable table) {
    commonTables.add(table);
    super.commonTable(table);
  }

  @Override
  protected void select(QueryTree.Select select) {
    List<QueryTree.Join> outer = from;
    from = select.from();
    super.select(select);
    from = outer;
  }

  @Override
  public void query(QueryTree query) {
    // ORDER BY belongs to the query's own SELECT, and not to the one around it.
    List<QueryTree.Join> outer = from;
    from = query.selects().get(0).from();
    super.query(query);
    from = outer;
  }

  @Override
  public void expression(Expression node) {
    super.expression(node);
    if (OuterReferences.isAggregate(node)
        && OuterReferences.columns(node).isEmpty()
        && (node.contains(OuterReferences::isBinding)
            || Fragment.of(node.span().in(sql)).isVolatile())) {
      found.add(new Unanchored(node, from));
    }
  }
}
