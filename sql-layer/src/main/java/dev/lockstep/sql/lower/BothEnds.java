package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.DecimalOrder;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The rule for several calls of {@code min} and {@code max} on indexed columns. SQLite searches an
 * index only for a lone one. So the table is cut down to one row for each call, and the aggregates
 * run as they are written.
 */
record BothEnds(Context context, BoundQuery query) {
  /** Edits a query whose clauses are lowered, if the rule applies. */
  void apply(EditedText text) throws StatementException {
    List<Bound> calls =
        context.allows(RewriteRule.BOTH_ENDS) ? ExtremeRow.callsOf(query, context) : List.of();
    if (calls.isEmpty()) {
      return;
    }
    BoundJoin join = query.first().from().joins().get(0);
    String table = Conditions.tableOf(join, context);
    Bound where = query.first().where();
    if (table == null
        || !context.indexes().hasRowid(table)
        || (where != null && !Conditions.readsOnly(join.source(), where))) {
      return;
    }
    String alias = Words.name(join.tree().name());
    Set<String> searches = new LinkedHashSet<>();
    List<String> columns = new ArrayList<>();
    for (Bound call : calls) {
      Bound column = call.operand(0).ungrouped();
      if (!isSearchable(column, join.source(), table)) {
        return;
      }
      String name = alias + "." + Words.name(SqlNames.lower(column.name()));
      if (!columns.contains(name)) {
        columns.add(name);
      }
      searches.add(search("k" + columns.indexOf(name), column, call.isCallOf("max")));
    }
    if (searches.size() < 2 || !context.applies(RewriteRule.BOTH_ENDS)) {
      return;
    }
    Span from = join.tree().span();
    Span filtered = where == null ? from : from.through(where.place());
    text.replace(
        filtered,
        ("%1$s WHERE %2$s._rowid_ IN (WITH %3$s (r, %4$s) AS NOT MATERIALIZED"
                + " (SELECT %2$s._rowid_, %5$s FROM %6$s) %7$s)")
            .formatted(
                text.current(from),
                alias,
                AddedQueries.CANDIDATES,
                IntStream.range(0, columns.size())
                    .mapToObj(i -> "k" + i)
                    .collect(Collectors.joining(", ")),
                String.join(", ", columns),
                text.current(filtered),
                String.join(" UNION ALL ", searches)));
  }

  /** Whether an index has the column in its order, and decides all conditions by itself. */
  private boolean isSearchable(Bound column, Source source, String table)
      throws StatementException {
    if (!Conditions.isColumnOf(source, column)
        || !(column.type().isWide() || Conditions.comparesAsStored(column, context))) {
      return false;
    }
    String name = SqlNames.lower(column.name());
    Conditions where = Conditions.of(query.first().where());
    Set<String> fixed = where.fixedColumns(source, value -> true);
    Set<String> filtered = new HashSet<>(where.columnsOf(source));
    filtered.remove(name);
    return fixed.containsAll(filtered)
        && context.indexes().of(table).stream()
            .anyMatch(index ->
                !index.isPartial()
                    && index.continuesWith(fixed, List.of(name))
                    && index.keys().size() - index.keysAfter(fixed).size() == fixed.size());
  }

  /** Returns the query for the row with the least or greatest value that is not NULL. */
  private static String search(String name, Bound column, boolean isGreatest) {
    boolean isWide = column.type().isWide();
    List<String> keys = isWide ? DecimalOrder.keysOfColumn(name) : List.of(name);
    String direction = isGreatest ? " DESC" : "";
    return "SELECT (SELECT r FROM %s WHERE %s %s ORDER BY %s LIMIT 1)"
        .formatted(
            AddedQueries.CANDIDATES,
            keys.get(0),
            isWide ? ">= -9e999" : "NOTNULL",
            String.join(direction + ", ", keys) + direction);
  }
}
