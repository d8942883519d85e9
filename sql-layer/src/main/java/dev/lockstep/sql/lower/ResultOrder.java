package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.Words;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lowers the ORDER BY of a query. Some types sort by a key. That is an expression, and in an
 * expression SQLite knows no positions, and prefers columns to aliases.
 *
 * @param first the results of the first SELECT
 * @param isWrapped whether the rows of a compound query are wrapped in a SELECT
 * @param sortedAsNumbers receives the indexes of the decimal results that must not be long
 */
record ResultOrder(
    QueryLowering queries,
    BoundQuery query,
    ResultList first,
    boolean isWrapped,
    BitSet sortedAsNumbers) {
  String lower(BoundQuery.SortKey key) throws StatementException {
    Operand written = queries.expressions().checked(key.node().operand(0));
    if (key.result() < 0 && !query.isCompound()) {
      written = queries.expressions().asKey(written);
    }
    Operand decimal = key.result() < 0 ? written : longResult(key.result());
    if (decimal != null && decimal.isLong() && (key.result() >= 0 || !query.isCompound())) {
      return queries.expressions().sortKey(key.node(), decimal, key.notNull()).sql();
    } else if (written.isLong()) {
      written = written.with(written.exact().sql(), written.type());
    }
    Operand sorted = key.result() < 0 ? written : resultFor(written, key.result());
    String sql = sorted == null ? null : queries.context().sortKey(sorted);
    if (sql == null && key.result() < 0 && !query.isCompound()) {
      return queries.expressions().sortKey(key.node(), written, key.notNull()).sql();
    } else if (sql == null) {
      sql = key.isMisread() ? Integer.toString(key.result() + 1) : written.sql();
    }
    return queries
        .expressions()
        .sortKey(key.node(), written.with(sql, written.type()), key.notNull())
        .sql();
  }

  /** Returns a result that may be a long decimal, or null if it is sorted as it is. */
  private @Nullable Operand longResult(int index) throws StatementException {
    Relation.Column column = query.result().columns().get(index);
    LongDecimals decimals = queries.context().longDecimals();
    Operand value = first.values().get(index);
    if (!column.type().isWide()) {
      return null;
    } else if (isWrapped) {
      Operand named =
          decimals.ofStored(new CompoundRows(query, queries.context()).values().get(index));
      return named.isLong() ? named : null;
    } else if (!query.isCompound() && !value.isVolatile()) {
      return value.isLong() ? value : null;
    }
    // No key can repeat the value, so it must be a number.
    sortedAsNumbers.set(index);
    return null;
  }

  /** Returns a result as the operand of its sort key, or null if it has no such key. */
  private @Nullable Operand resultFor(Operand written, int index) throws StatementException {
    Relation.Column column = query.result().columns().get(index);
    Operand named = written.with(Words.name(column.name()), column.type());
    Operand value = first.values().get(index);
    if (queries.context().sortKey(named) == null) {
      return null;
    } else if (isWrapped) {
      return new CompoundRows(query, queries.context()).values().get(index);
    } else if (!query.isCompound() && value.isRepeatable()) {
      return written.with(value.sql(), column.type());
    } else if (!query.isCompound() && !value.isVolatile() && value.type().isUntyped()) {
      // Lowering the text again counts as another use of its parameters.
      return written.with(queries.expressions().checked(value.bound()).sql(), column.type());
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
