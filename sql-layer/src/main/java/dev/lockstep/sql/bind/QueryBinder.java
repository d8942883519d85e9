package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import java.sql.SQLException;
import dev.lockstep.sql.error.StatementException;
final class QueryBinder {
  /** Binds a column, TRUE or FALSE, a whole row, or a function that is written without parentheses. */
  Bound name(Expression node, Scope scope) throws StatementException, SQLException {
    throw new UnsupportedOperationException();
  }

  BoundQuery subquery(QueryTree query, Scope outer) throws StatementException, SQLException {
    throw new UnsupportedOperationException();
  }
}
