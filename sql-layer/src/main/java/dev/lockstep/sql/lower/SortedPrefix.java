package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.catalog.TableIndex;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rule for {@code ORDER BY a, b LIMIT n} if an index has these columns, but not their order.
 * SQLite keeps NULL first, and can move it to the end only for the first key. So it would sort all
 * rows that share a value of {@code a}.
 *
 * <p>Only in the last group of the result does {@code b} decide which rows are returned. So they
 * are among the first n by {@code a}, and that group's first n by {@code b}. The index finds both.
 * The query then sorts these candidates.
 */
final class SortedPrefix {
  /** A literal limit above this gains too little. */
  private static final long LIMIT_MAX = 10_000;

  private static final String CANDIDATES =
      "{from} WHERE {rowid} IN (WITH {rows} (r, {names}) AS NOT MATERIALIZED"
          + " (SELECT {rowid}, {columns} FROM {filtered})"
          + " SELECT r FROM (SELECT r FROM {rows} ORDER BY {groupOrder} LIMIT {count})"
          + " UNION ALL SELECT r FROM (SELECT r FROM {rows} WHERE ({group}) IS"
          + " (SELECT {group} FROM {rows} ORDER BY {groupOrder} LIMIT 1 OFFSET {count} - 1)"
          + " ORDER BY {restOrder} LIMIT {count}))";

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

  private final Context context;
  private final BoundQuery query;
  private final BoundSelect select;

  SortedPrefix(Context context, BoundQuery query) {
    this.context = context;
    this.query = query;
    this.select = query.first();
  }

  /** Edits a query whose clauses are lowered, if the rule applies. */
  void apply(QueryLowering.Limit limit, EditedText text) throws StatementException {
    if (!context.allows(RewriteRule.SORTED_PREFIX)
        || query.orderBy().size() < 2
        || context.hasAnalyticalForm()
        || select.tree().distinct()
        || !select.distinctOn().isEmpty()
        || !wantsFirstRowsOfTable(query)) {
      return;
    }
    BoundJoin join = select.from().joins().get(0);
    String table = Conditions.tableOf(join, context);
    if (table == null || !context.indexes().hasRowid(table)) {
      return;
    }
    Conditions where = Conditions.of(select.where());
    Set<String> fixed = where.fixedColumns(join.source(), value -> true);
    List<SortColumn> keys = SortColumn.allOf(query, join.source(), context);
    for (TableIndex index : context.indexes().of(table)) {
      List<TableIndex.Key> indexed = index.keysAfter(fixed);
      int served = servedKeys(keys, indexed);
      if (served > 0
          && where.columnsOf(join.source()).containsAll(index.conditionColumns())
          && !hasRival(index, table, fixed)
          && context.applies(RewriteRule.SORTED_PREFIX)) {
        boolean isReversed = keys.get(served).reverses(indexed.get(served));
        write(join, keys, served, isReversed ? " DESC" : "", limit.rowsToLast(), text);
        return;
      }
    }
  }

  /** Whether the first rows of one table are wanted, whatever the enclosing query's row is. */
  static boolean wantsFirstRowsOfTable(BoundQuery query) {
    BoundSelect select = query.first();
    QueryTree.Select tree = select.tree();
    QueryTree.Limit limit = query.tree().limit();
    if (query.isCompound()
        || limit.count() == null
        || limit.withTies()
        || select.from().joins().size() != 1
        || select.from().sets() != null
        || select.hasAggregate()
        || select.clauses().size() > select.distinctOn().size() + (tree.where() == null ? 0 : 1)) {
      return false;
    }
    Source source = select.from().joins().get(0).source();
    return select.results().values().stream()
            .noneMatch(value -> value.contains(part -> part.form() == Form.WINDOW))
        && query.limits().stream()
            .noneMatch(value -> value.literal() instanceof Long rows && rows > LIMIT_MAX)
        && Stream.concat(select.clauses().stream(), query.limits().stream())
            .allMatch(node -> Conditions.readsOnly(source, node));
  }

  /** Returns how many keys precede the first that the index has in another order, or else 0. */
  static int servedKeys(List<SortColumn> keys, List<TableIndex.Key> indexed) {
    for (int i = 0; i < Math.min(keys.size(), indexed.size()); i++) {
      if (!indexed.get(i).isColumn(keys.get(i).name())) {
        return 0;
      }
      boolean isReversed = keys.get(i).reverses(indexed.get(i));
      boolean isFirstReversed = keys.get(0).reverses(indexed.get(0));
      if (i > 0 && (keys.get(i).movesNulls() || isReversed != isFirstReversed)) {
        return i;
      }
    }
    return 0;
  }

  /** Whether SQLite may rather search another index, which it would then do three times. */
  private boolean hasRival(TableIndex chosen, String table, Set<String> fixed) {
    return context.indexes().of(table).stream()
        .map(index -> index.keys().get(0))
        .anyMatch(key -> key.isAmong(fixed) && !key.columns().stream().allMatch(chosen::reads));
  }

  /** The rowid breaks ties as the index does, so that the pages of an OFFSET fit together. */
  private void write(
      BoundJoin join,
      List<SortColumn> keys,
      int served,
      String ties,
      String count,
      EditedText text) {
    String table = Words.name(join.tree().name());
    String rowid = table + "._rowid_";
    List<String> names = IntStream.range(0, keys.size()).mapToObj(i -> "k" + i).toList();
    List<String> order =
        IntStream.range(0, keys.size()).mapToObj(i -> "k" + i + keys.get(i).direction()).toList();
    Bound where = select.where();
    Span filtered = where == null ? join.tree().span() : join.tree().span().through(where.place());
    Map<String, String> parts =
        Map.of(
            "from", text.current(join.tree().span()),
            "filtered", text.current(filtered),
            "rowid", rowid,
            "rows", AddedQueries.CANDIDATES,
            "names", String.join(", ", names),
            "columns",
                keys.stream()
                    .map(key -> table + "." + Words.name(key.name()))
                    .collect(Collectors.joining(", ")),
            "group", String.join(", ", names.subList(0, served)),
            "groupOrder", String.join(", ", order.subList(0, served)),
            "restOrder", String.join(", ", order.subList(served, order.size())) + ", r" + ties,
            "count", count);
    text.replace(
        filtered,
        PLACEHOLDER
            .matcher(CANDIDATES)
            .replaceAll(place ->
                Matcher.quoteReplacement(Objects.requireNonNull(parts.get(place.group(1))))));
    Span last = query.orderBy().get(keys.size() - 1).node().place();
    text.replace(last, text.current(last) + ", " + rowid + ties);
  }
}
