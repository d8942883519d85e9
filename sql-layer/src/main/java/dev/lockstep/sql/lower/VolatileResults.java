package dev.lockstep.sql.lower;

import dev.lockstep.sql.function.FunctionTable;
import dev.lockstep.sql.function.SqlFunction;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.TreeWalker;

/**
 * Makes a subquery draw a value such as {@code nextval('s')} once for each of its rows. SQLite
 * would merge the subquery into the query around it, and copy the call to every use of its column.
 * It never merges a subquery that has an OFFSET (sqlite.org/optoverview.html, section 11).
 */
final class VolatileResults extends TreeWalker<RuntimeException> {
  private boolean found;

  private VolatileResults() {}

  /** Adds an OFFSET to a query that is already rewritten, if its results are volatile. */
  static void fence(RewriteContext context, QueryTree query) {
    if (query.limit().offset() != null
        || query.selects().get(query.selects().size() - 1).isValues()) {
      return;
    }
    VolatileResults search = new VolatileResults();
    query.selects().forEach(select -> select.outputs().forEach(search::output));
    if (search.found) {
      String limit = query.limit().count() == null ? " LIMIT -1" : "";
      context.text.replace(query.span(), context.text.current(query.span()) + limit + " OFFSET 0");
    }
  }

  @Override
  public void expression(Expression node) {
    found |= FunctionTable.isCallOf(node, SqlFunction::isVolatile);
    super.expression(node);
  }
}
