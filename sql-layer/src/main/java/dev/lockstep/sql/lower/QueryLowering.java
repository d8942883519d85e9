package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.BoundQuery;
import java.util.List;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.bind.tree.Subquery;
final class QueryLowering {
  /** Returns the SQL for the span of the subquery's tree. For the role ROW, it fails at a second row. */
  String subquery(Subquery subquery) throws StatementException {
    throw new UnsupportedOperationException();
  }

  /** Wraps a lowered query in one that selects {@code values}, which name its columns as {@code original} does. */
  String converted(BoundQuery query, String sql, List<Operand> original, List<Operand> values)
      throws StatementException {
    throw new UnsupportedOperationException();
  }
}
