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
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/**
 * The rule for {@code DISTINCT ON (a) … ORDER BY a, b LIMIT n} if an index begins with {@code a}.
 * The usual SQL ranks all rows before LIMIT counts them. The rule takes the first n values of
 * {@code a} from the index, and the first row for each. The query then ranks only these rows.
 */
record FirstGroups(Context context, BoundQuery query) {
  private static final String KEY = "lockstep_key";

  /** Edits a query whose clauses are lowered, if the rule applies. */
  void apply(SelectLowering lowered, QueryLowering.Limit limit, EditedText text)
      throws StatementException {
    BoundSelect select = query.first();
    int count = select.distinctOn().size();
    if (count == 0
        || !context.allows(RewriteRule.FIRST_GROUPS)
        || query.orderBy().size() < count
        || !SortedPrefix.wantsFirstRowsOfTable(query)
        || !isRepeatable(select)) {
      return;
    }
    BoundJoin join = select.from().joins().get(0);
    List<String> keys = keysOf(join.source());
    if (keys.isEmpty() || !isServed(join, keys) || !context.applies(RewriteRule.FIRST_GROUPS)) {
      return;
    }
    String alias = Words.name(join.tree().name());
    StringJoiner columns = new StringJoiner(", ");
    StringJoiner sameGroup = new StringJoiner(" AND ");
    for (int i = 0; i < count; i++) {
      String column = alias + "." + Words.name(keys.get(i));
      columns.add(column + " AS " + KEY + i);
      sameGroup.add(column + " IS " + AddedQueries.CANDIDATES + "." + KEY + i);
    }
    Bound where = select.where();
    Span from = join.tree().span();
    Span filtered = where == null ? from : from.through(where.place());
    List<String> order = lowered.sortKeys(query.orderBy());
    List<String> withinGroup = new ArrayList<>(order.subList(count, order.size()));
    withinGroup.add(alias + "._rowid_");
    text.replace(
        filtered,
        ("%1$s WHERE %2$s._rowid_ IN (WITH %3$s AS (SELECT DISTINCT %4$s FROM %5$s ORDER BY %6$s"
                + " LIMIT %7$s) SELECT (SELECT %2$s._rowid_ FROM %1$s WHERE %8$s%9$s ORDER BY %10$s"
                + " LIMIT 1) FROM %3$s)")
            .formatted(
                text.current(from),
                alias,
                AddedQueries.CANDIDATES,
                columns,
                text.current(filtered),
                String.join(", ", order.subList(0, count)),
                limit.rowsToLast(),
                sameGroup,
                where == null ? "" : " AND (" + text.current(where.place()) + ")",
                String.join(", ", withinGroup)));
  }

  /** Whether the sort keys may be computed once more, and the results for fewer rows. */
  private boolean isRepeatable(BoundSelect select) {
    List<Bound> parts = new ArrayList<>();
    select.results().values().forEach(value -> value.forEach(parts::add));
    return parts.stream().noneMatch(part -> part.meaning().isVolatile())
        && query.orderBy().stream()
            .map(select::valueOf)
            .allMatch(key ->
                Conditions.readsOnly(select.from().joins().get(0).source(), key)
                    && !key.contains(part -> part.form() == Form.WINDOW)
                    // A constant would be taken for the position of a result.
                    && !Conditions.referencesIn(key).isEmpty());
  }

  /** Returns the keys of DISTINCT ON in the order of ORDER BY, or none unless they are columns. */
  private List<String> keysOf(Source source) throws StatementException {
    BoundSelect select = query.first();
    List<String> sorted = new ArrayList<>();
    Set<String> distinct = new HashSet<>();
    for (int i = 0; i < select.distinctOn().size(); i++) {
      BoundQuery.SortKey key = query.orderBy().get(i);
      Bound column = select.valueOf(key).ungrouped();
      if (!Conditions.isColumnOf(source, column)
          || !Conditions.isColumnOf(source, select.distinctOn().get(i))
          || key.node().contains(part -> part.form() == Form.COLLATE)
          || !Conditions.comparesAsStored(column, context)) {
        return List.of();
      }
      sorted.add(SqlNames.lower(column.name()));
      distinct.add(SqlNames.lower(select.distinctOn().get(i).ungrouped().name()));
    }
    return distinct.size() == sorted.size() && distinct.containsAll(sorted) ? sorted : List.of();
  }

  /** SQLite might search another index for a condition, and would do so again for each group. */
  private boolean isServed(BoundJoin join, List<String> keys) {
    String table = Conditions.tableOf(join, context);
    if (table == null || !context.indexes().hasRowid(table)) {
      return false;
    }
    Conditions where = Conditions.of(query.first().where());
    Set<String> fixed = where.fixedColumns(join.source(), value -> true);
    List<TableIndex> indexes = context.indexes().of(table);
    List<String> searched =
        where.columnsOf(join.source()).stream()
            .filter(name -> indexes.stream().anyMatch(index -> index.beginsWith(name)))
            .toList();
    return indexes.stream()
        .anyMatch(index ->
            !index.isPartial()
                && index.continuesWith(fixed, keys)
                && searched.stream().allMatch(index::reads));
  }
}
