package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.catalog.TableIndex;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A query for the first rows of one table, in an order that a B-tree has. A scan of that B-tree
 * stops at the LIMIT, so it beats an inverted index if many rows match.
 *
 * @param keys none if the query has no ORDER BY
 * @param isReversed whether the scan goes backwards
 */
record IndexedPage(
    BoundQuery query, Bound where, String table, List<SortColumn> keys, boolean isReversed) {
  /** Returns null for other queries, and for those that {@link SortedPrefix} may rewrite. */
  static @Nullable IndexedPage of(BoundQuery query, Context context) throws StatementException {
    BoundSelect select = query.first();
    Bound where = select.where();
    if (where == null
        || !SortedPrefix.wantsFirstRowsOfTable(query)
        || select.tree().distinct()
        || !select.distinctOn().isEmpty()) {
      return null;
    }
    BoundJoin join = select.from().joins().get(0);
    String table = Conditions.tableOf(join, context);
    if (table == null || context.indexes().invertedOf(table).isEmpty()) {
      return null;
    }
    List<SortColumn> keys = SortColumn.allOf(query, join.source(), context);
    if (keys.isEmpty()) {
      return query.orderBy().isEmpty() ? new IndexedPage(query, where, table, keys, false) : null;
    }
    List<TableIndex> indexes = context.indexes().of(table);
    if (indexes.stream().anyMatch(index -> SortedPrefix.servedKeys(keys, index.keys()) > 0)) {
      return null;
    }
    return indexes.stream()
        .filter(index -> !index.isPartial() && index.keys().get(0).isColumn(keys.get(0).name()))
        .findFirst()
        .map(index ->
            new IndexedPage(query, where, table, keys, keys.get(0).reverses(index.keys().get(0))))
        .orElse(null);
  }

  /**
   * Returns candidates that come from the scan if there are many. Also lets the rowid break the
   * query's ties as the B-tree does, so that both ways find the same rows.
   *
   * @param text has the lowered clauses, without a filter
   */
  Candidates orScan(Candidates searched, QueryLowering.Limit limit, EditedText text) {
    BoundJoin join = query.first().from().joins().get(0);
    String alias = Words.name(join.tree().name());
    String ties = alias + "._rowid_" + (isReversed ? " DESC" : "");
    StringJoiner order = new StringJoiner(", ");
    keys.forEach(key -> order.add(alias + "." + Words.name(key.name()) + key.direction()));
    String scan =
        "SELECT %s._rowid_ FROM %s ORDER BY %s"
            .formatted(
                alias, text.current(join.tree().span().through(where.place())), order.add(ties));
    if (!keys.isEmpty()) {
      Span last = query.orderBy().get(keys.size() - 1).node().place();
      text.replace(last, text.current(last) + ", " + ties);
    }
    return searched.orScan(table, scan, limit.rowsToLast());
  }
}
