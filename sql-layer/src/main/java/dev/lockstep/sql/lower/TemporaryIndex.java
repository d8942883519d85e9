package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.catalog.TableIndex;
import dev.lockstep.sql.lower.Conditions.Equality;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.StoredColumn;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rule for a correlated subquery that no index serves, which would read its table for each
 * outer row. SQLite does not index a table for a subquery, but it does index a derived table, once
 * for the statement. So the table becomes one. All conditions stay where they are, and keep their
 * meaning for NULL, affinities and collations.
 */
final class TemporaryIndex {
  /** OFFSET keeps SQLite from merging the derived table into its query. */
  private static final String COPY =
      "(WITH %1$s AS (SELECT %2$s* FROM %3$s) SELECT * FROM %1$s LIMIT -1 OFFSET 0)";

  /**
   * One row, which SQLite takes for 25. It builds an index only if it expects several searches, and
   * overlooks the outer rows in the results of GROUP BY and in some updates.
   */
  private static final String REPEATER =
      "(SELECT 0 AS %1$s FROM json_each('[0]')) AS %1$s CROSS JOIN "
          .formatted(AddedQueries.ONE_ROW);

  /**
   * The rowid, as the first column of the copy. The index sorts equal keys by the columns that the
   * query reads. With this one, {@code json_agg} and LIMIT get the rows in the order of the table.
   */
  private static final String PLACE = "lockstep_place";

  private static final Set<String> INEQUALITIES = Set.of("<", "<=", ">", ">=", "<>", "!=");

  private final Context context;
  private final ExpressionLowering expressions;

  /** The sources of the enclosing queries that may have several rows. */
  private final Set<Source> repeating = new HashSet<>();

  /** The queries of EXISTS that SQLite turns into joins, and so indexes by itself. */
  private final Set<BoundSelect> joined = Collections.newSetFromMap(new IdentityHashMap<>());

  TemporaryIndex(Context context, ExpressionLowering expressions) {
    this.context = context;
    this.expressions = expressions;
  }

  /** Takes note of a SELECT, before its subqueries are lowered. */
  void enter(BoundSelect select) {
    if (!context.allows(RewriteRule.TEMPORARY_INDEX)) {
      return;
    }
    Conditions where = Conditions.of(select.where());
    enter(sourcesOf(select.from().joins()), where.withJoins(select.from()));
    for (Bound condition : where.all()) {
      if (condition.is(Form.EXISTS)
          && condition.ungrouped().meaning() instanceof Subquery exists
          && exists.query().first().from().joins().size() == 1
          && exists.query().limits().isEmpty()
          && !exists.query().isCompound()
          && !select.from().joins().isEmpty()) {
        joined.add(exists.query().first());
      }
    }
  }

  /** Takes note of an UPDATE or DELETE, before its subqueries are lowered. */
  void enter(BoundChange.Searched change) {
    if (!context.allows(RewriteRule.TEMPORARY_INDEX)) {
      return;
    }
    List<Source> sources = sourcesOf(change.from().joins());
    sources.add(change.target());
    Bound where = change.tree().where() == null ? null : change.clauses().get(0);
    enter(sources, Conditions.of(where).withJoins(change.from()));
  }

  private void enter(List<Source> sources, Conditions conditions) {
    repeating.addAll(sources);
    for (boolean hasFound = true; hasFound; ) {
      hasFound = false;
      for (Source source : sources) {
        hasFound |=
            repeating.contains(source) && hasOneRow(source, conditions) && repeating.remove(source);
      }
    }
  }

  private static List<Source> sourcesOf(List<BoundJoin> joins) {
    List<Source> sources = new ArrayList<>();
    for (BoundJoin join : joins) {
      sources.add(join.source());
      if (join.origin() instanceof BoundJoin.Nested nested) {
        sources.addAll(sourcesOf(nested.joins()));
      }
    }
    return sources;
  }

  private boolean hasOneRow(Source source, Conditions conditions) {
    Set<String> fixed = conditions.fixedColumns(source, value -> !repeats(value));
    return !fixed.isEmpty()
        && indexesOf(source).stream()
            .anyMatch(index -> index.unique() && index.keysAfter(fixed).isEmpty());
  }

  private boolean repeats(Bound value) {
    return Conditions.referencesIn(value).stream()
        .anyMatch(name -> repeating.contains(name.source()));
  }

  private List<TableIndex> indexesOf(Source source) {
    List<Relation.Column> columns = source.relation().columns();
    StoredColumn first = columns.isEmpty() ? null : StoredColumn.ofTable(columns.get(0));
    return first == null ? List.of() : context.indexes().of(first.table());
  }

  /**
   * Returns the SQL for an EXISTS that a set of values can answer, or null. The set takes each
   * value once, and needs no copy of the table.
   */
  @Nullable String lookupFor(Bound node) throws StatementException {
    SemiJoin exists =
        context.allows(RewriteRule.TEMPORARY_INDEX)
            ? SemiJoin.of(node, context, expressions)
            : null;
    if (exists == null
        || exists.filters().all().stream().anyMatch(Conditions::mayFail)
        || exists.links().stream().noneMatch(link -> repeats(link.equality().value()))
        || !isUnserved(exists.join(), Conditions.of(exists.query().first().where()))
        || !context.applies(RewriteRule.TEMPORARY_INDEX)) {
      return null;
    }
    // After WHEN, a NULL on either side is a miss, as it is for the equality.
    return "CASE WHEN (%s) IN (%s) THEN 1 ELSE 0 END"
        .formatted(
            exists.links().stream().map(SemiJoin.Link::outer).collect(Collectors.joining(", ")),
            exists.select(exists.links(), exists.filters().all(), expressions));
  }

  /** Edits a SELECT whose clauses are lowered, if the rule applies. */
  void apply(BoundQuery query, BoundSelect select, EditedText text) throws StatementException {
    if (!context.allows(RewriteRule.TEMPORARY_INDEX) || joined.contains(select)) {
      return;
    }
    List<BoundJoin> joins = select.from().joins();
    Conditions where = Conditions.of(select.where());
    for (BoundJoin join : joins) {
      Equality link = linkOf(join.source(), where);
      if (link != null
          && !join.source().relation().optional()
          && joins.stream().allMatch(each -> isUnserved(each, where.withJoins(select.from())))
          && readsOnlyColumns(query, select, join.source())
          && context.applies(RewriteRule.TEMPORARY_INDEX)) {
        guardFallible(Objects.requireNonNull(select.where()), join.source(), link, text);
        copy(select, join, where, text);
        return;
      }
    }
  }

  /** Returns an equality between a column of the source and the outer rows, or null. */
  private @Nullable Equality linkOf(Source source, Conditions where) throws StatementException {
    for (Equality equality : where.equalitiesOf(source)) {
      Bound value = equality.value();
      if (repeats(value)
          && Conditions.isRepeatable(value)
          && Conditions.referencesIn(value).stream().allMatch(Reference::isOuter)
          && expressions
              .sidesOf(equality.condition().ungrouped())
              .contains(expressions.lower(equality.column()).sql())) {
        return equality;
      }
    }
    return null;
  }

  /** Whether the join reads a table, in which no index finds the rows for an outer row. */
  private boolean isUnserved(BoundJoin join, Conditions conditions) {
    String table = Conditions.tableOf(join, context);
    if (table == null || !join.merged().isEmpty() || join.tree().isRightOuter()) {
      return false;
    }
    Source source = join.source();
    Set<String> linked =
        new Conditions(conditions.all().stream().filter(TemporaryIndex::isLink).toList())
            .columnsOf(source);
    Set<String> fixed = new HashSet<>(conditions.fixedColumns(source, value -> true));
    fixed.removeAll(linked);
    return context.indexes().of(table).stream()
        .filter(index -> conditions.columnsOf(source).containsAll(index.conditionColumns()))
        .flatMap(index -> index.keysAfter(fixed).stream().limit(1))
        .allMatch(key -> Collections.disjoint(key.columns(), linked));
  }

  /** An inequality leaves half of the table, so an index for it does not count. */
  private static boolean isLink(Bound condition) {
    return !INEQUALITIES.contains(condition.ungrouped().name())
        && Conditions.referencesIn(condition).stream().anyMatch(Reference::isOuter);
  }

  /** A derived table has no rowid and no schema. */
  private static boolean readsOnlyColumns(BoundQuery query, BoundSelect select, Source source) {
    List<Bound> roots = new ArrayList<>(select.clauses());
    roots.addAll(select.results().values());
    roots.addAll(select.from().expressions());
    query.orderBy().forEach(key -> roots.add(key.node()));
    List<Bound> parts = new ArrayList<>();
    roots.forEach(root -> root.forEach(parts::add));
    return parts.stream()
        .noneMatch(part ->
            part.form() == Form.COLUMN
                && (isRowid(part.name(), source)
                    || (part.detail() instanceof Detail.Column name && name.schema() != null)));
  }

  private static boolean isRowid(String name, Source source) {
    Relation.Column column = source.relation().column(name);
    return Set.of("rowid", "_rowid_", "oid").contains(SqlNames.lower(name))
        && (column == null || column.hidden());
  }

  /** SQLite would test a condition on the table alone for each row that it indexes. */
  private void guardFallible(Bound clause, Source source, Equality link, EditedText text)
      throws StatementException {
    Conditions where = Conditions.of(clause);
    if (where.all().stream()
        .noneMatch(each -> Conditions.isLocal(each, source) && Conditions.mayFail(each))) {
      return;
    }
    String linked = expressions.checked(link.condition()).sql();
    StringJoiner all = new StringJoiner(") AND (", "(", ")");
    for (Bound condition : where.all()) {
      String sql = expressions.checked(condition).sql();
      boolean isGuarded = Conditions.isLocal(condition, source) && Conditions.mayFail(condition);
      // Only after WHEN does SQLite skip the second operand of an OR that is decided.
      all.add(isGuarded ? "CASE WHEN %s AND (%s) THEN 1 END".formatted(linked, sql) : sql);
    }
    text.replace(clause.place(), all.toString());
  }

  private void copy(BoundSelect select, BoundJoin join, Conditions where, EditedText text)
      throws StatementException {
    List<Bound> filters = where.filtersOf(join.source());
    String filter = filters.isEmpty() ? "" : " WHERE " + expressions.allOf(filters);
    Span name = ((QueryTree.Named) join.tree().source()).span();
    String alias = " AS " + Words.name(join.tree().name());
    boolean hasStar = select.results().items().stream().anyMatch(Results.Item::isStar);
    boolean takesRepeater = !hasStar && join.equals(select.from().joins().get(0));
    String table = Objects.requireNonNull(Conditions.tableOf(join, context));
    String place = "";
    if (!hasStar && context.indexes().hasRowid(table)) {
      place = "_rowid_ AS " + PLACE + ", ";
      Span clause = Objects.requireNonNull(select.where()).place();
      String qualifier = Words.name(join.tree().name());
      text.replace(
          clause, "(%s) AND %s.%s NOTNULL".formatted(text.current(clause), qualifier, PLACE));
    }
    text.replace(
        name,
        (takesRepeater ? REPEATER : "")
            + COPY.formatted(AddedQueries.COPY, place, text.current(name) + alias + filter)
            + (join.tree().alias() == null ? alias : ""));
  }
}
