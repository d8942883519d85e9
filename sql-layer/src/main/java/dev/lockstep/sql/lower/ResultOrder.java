package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lowers the ORDER BY of a query. Some types sort by a key. That is an expression, and in an
 * expression SQLite knows no positions, and prefers columns to aliases.
 *
 * @param first the results of the first SELECT
 * @param isWrapped whether the rows of a compound query are wrapped in a SELECT
 */
record ResultOrder(QueryLowering queries, BoundQuery query, ResultList first, boolean isWrapped) {
  String lower(BoundQuery.SortKey key) throws StatementException {
    Operand written = queries.expressions().checked(key.node().operand(0));
    Operand sorted = key.result() < 0 ? written : resultFor(written, key.result());
    String sql = sorted == null ? null : queries.context().sortKey(sorted);
    if (sql == null && key.result() < 0 && !query.isCompound()) {
      return queries
          .expressions()
          .sortKey(key.node(), queries.expressions().asKey(written), key.notNull())
          .sql();
    } else if (sql == null) {
      sql = key.isMisread() ? Integer.toString(key.result() + 1) : written.sql();
    }
    return queries
        .expressions()
        .sortKey(key.node(), written.with(sql, written.type()), key.notNull())
        .sql();
  }

  /** Returns a result as the operand of its sort key, or null if it has no such key. */
  private @Nullable Operand resultFor(Operand written, int index) throws StatementException {
    Relation.Column column = query.result().columns().get(index);
    Operand named = written.with(Words.name(column.name()), column.type());
    Operand value = first.values().get(index);
    if (queries.context().sortKey(named) == null) {
      return null;
    } else if (isWrapped) {
      return named;
    } else if (!query.isCompound() && value.isRepeatable()) {
      return written.with(value.sql(), column.type());
    } else if (!query.isCompound() && !hasColumn(query.first().from().joins(), column.name())) {
      return named;
    }
    throw Refusal.unsupported(
        "this query cannot be sorted by its result %s of type %s; write SELECT * FROM (…) AS q ORDER BY …"
            .formatted(column.name(), column.type().description()));
  }

  private static boolean hasColumn(List<BoundJoin> joins, String name) {
    return joins.stream().anyMatch(join -> join.source().relation().column(name) != null);
  }
}
