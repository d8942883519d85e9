package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.catalog.TableIndex;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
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

  private record Key(Bound column, Detail.Order order, boolean notNull) {
    String name() {
      return SqlNames.lower(column.name());
    }

    boolean hasNullsLast() {
      return order.nulls() == null ? !order.descending() : order.nulls() == Detail.Nulls.NULLS_LAST;
    }

    /** Whether NULL goes to the other end than in an index. */
    boolean movesNulls() {
      return !notNull && hasNullsLast() != order.descending();
    }

    String direction() {
      String nulls = hasNullsLast() ? " NULLS LAST" : " NULLS FIRST";
      return (order.descending() ? " DESC" : "") + (movesNulls() ? nulls : "");
    }
  }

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
    if (!context.allows(RewriteRule.SORTED_PREFIX) || !hasSimpleForm()) {
      return;
    }
    BoundJoin join = select.from().joins().get(0);
    String table = Conditions.tableOf(join, context);
    if (table == null || !context.indexes().hasRowid(table)) {
      return;
    }
    Conditions where = Conditions.of(select.where());
    Set<String> fixed = where.fixedColumns(join.source(), value -> true);
    List<Key> keys = keysOf(join.source());
    for (TableIndex index : context.indexes().of(table)) {
      List<TableIndex.Key> indexed = index.keysAfter(fixed);
      int served = servedKeys(keys, indexed);
      if (served > 0
          && where.columnsOf(join.source()).containsAll(index.conditionColumns())
          && !hasRival(index, table, fixed)
          && context.applies(RewriteRule.SORTED_PREFIX)) {
        boolean isReversed =
            keys.get(served).order().descending() != indexed.get(served).descending();
        write(join, keys, served, isReversed ? " DESC" : "", countOf(limit), text);
        return;
      }
    }
  }

  /** Whether the first rows of one table are wanted, whatever the enclosing query's row is. */
  private boolean hasSimpleForm() {
    QueryTree.Select tree = select.tree();
    QueryTree.Limit limit = query.tree().limit();
    if (query.orderBy().size() < 2
        || query.isCompound()
        || limit.count() == null
        || limit.withTies()
        || context.hasAnalyticalForm()
        || select.from().joins().size() != 1
        || select.from().sets() != null
        || select.hasAggregate()
        || tree.distinct()
        || select.clauses().size() > (tree.where() == null ? 0 : 1)) {
      return false;
    }
    Source source = select.from().joins().get(0).source();
    return select.results().values().stream()
            .noneMatch(value -> value.contains(part -> part.form() == Form.WINDOW))
        && query.limits().stream()
            .noneMatch(value -> value.literal() instanceof Long rows && rows > LIMIT_MAX)
        && Stream.concat(select.clauses().stream(), query.limits().stream())
            .allMatch(
                node ->
                    Conditions.isRepeatable(node)
                        && Conditions.referencesIn(node).stream()
                            .allMatch(name -> name.source() == source));
  }

  /** Returns no keys unless all are columns that sort by their stored values. */
  private List<Key> keysOf(Source source) throws StatementException {
    List<Key> keys = new ArrayList<>();
    for (BoundQuery.SortKey key : query.orderBy()) {
      Bound column = select.valueOf(key).ungrouped();
      if (!Conditions.isColumnOf(source, column)
          || key.node().contains(part -> part.form() == Form.COLLATE)
          || context.sortKey(Operand.of(column.name(), column.type())) != null) {
        return List.of();
      }
      Detail.Order order = (Detail.Order) Objects.requireNonNull(key.node().detail());
      keys.add(new Key(column, order, key.notNull()));
    }
    return keys;
  }

  /** Returns how many keys precede the first that the index has in another order, or else 0. */
  private static int servedKeys(List<Key> keys, List<TableIndex.Key> indexed) {
    for (int i = 0; i < Math.min(keys.size(), indexed.size()); i++) {
      if (!indexed.get(i).isColumn(keys.get(i).name())) {
        return 0;
      }
      boolean isReversed = keys.get(i).order().descending() != indexed.get(i).descending();
      boolean isFirstReversed = keys.get(0).order().descending() != indexed.get(0).descending();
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

  /** Returns the SQL for the number of rows up to the last result. Negative means all. */
  private static String countOf(QueryLowering.Limit limit) {
    return limit.offset() == null
        ? "(" + limit.count() + ")"
        : "iif((%1$s) BETWEEN 0 AND %3$s AND (%2$s) BETWEEN 0 AND %3$s, (%1$s) + (%2$s), -1)"
            .formatted(limit.count(), limit.offset(), Integer.MAX_VALUE);
  }

  /** The rowid breaks ties as the index does, so that the pages of an OFFSET fit together. */
  private void write(
      BoundJoin join, List<Key> keys, int served, String ties, String count, EditedText text) {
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
            .replaceAll(
                place ->
                    Matcher.quoteReplacement(Objects.requireNonNull(parts.get(place.group(1))))));
    Span last = query.orderBy().get(keys.size() - 1).node().place();
    text.replace(last, text.current(last) + ", " + rowid + ties);
  }
}
