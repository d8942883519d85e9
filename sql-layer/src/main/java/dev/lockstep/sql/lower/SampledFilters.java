package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.lower.rewrite.Assumption;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * The rule for the order of a join. SQLite has statistics only for indexes, and expects most rows
 * to pass any other filter. The rule estimates their share from a sample, and tells SQLite by a
 * condition that is always true: {@code likelihood(t.c IS t.c, 0.0156)}. For many tables, it fixes
 * the order itself.
 */
record SampledFilters(Context context, ExpressionLowering expressions, EditedText text) {
  /** A join of smaller tables is quick in any order, and not worth a sample. */
  private static final long ROWS_MIN = 10_000;

  /**
   * SQLite's search keeps a dozen partial orders. That is all of them for this many tables. With
   * more, products of small tables crowd out the order that begins with a large one.
   */
  private static final int TABLES_SEARCHED_FULLY = 5;

  /** Bounds the time of {@link JoinOrder}. */
  private static final int TABLES_MAX = 10;

  /** Estimates are rounded to a power of this, so that a plan does not follow chance. */
  private static final double STEP = 4;

  private static final Set<String> INNER_JOIN = Set.of("INNER", "JOIN");

  private static final Pattern LIMIT = Pattern.compile("(?i)\\b(LIMIT|FETCH)\\b");

  /** Applies the rule to a lowered SELECT, and returns the conditions to add to its WHERE. */
  List<String> apply(BoundSelect select) throws StatementException {
    List<BoundJoin> joins = select.from().joins();
    if (select.where() == null || joins.size() < 2 || !context.allows(RewriteRule.SAMPLED_FILTER)) {
      return List.of();
    }
    boolean isInner = joins.stream().allMatch(join -> INNER_JOIN.containsAll(join.tree().words()));
    Conditions where = Conditions.of(select.where());
    Conditions conditions = isInner ? where.withJoins(select.from()) : where;
    List<JoinedTable> tables = tablesOf(joins);
    if (tables.stream().allMatch(table -> unindexedFilters(table, conditions).isEmpty())
        || tables.stream().anyMatch(table -> isLookedUp(table, conditions))
        || tables.stream()
            .allMatch(table -> table.samples().rowsByStatistics(table.name()) < ROWS_MIN)
        || !context.assumes(new Assumption.RunsOnce())) {
      return List.of();
    } else if (joins.size() <= TABLES_SEARCHED_FULLY) {
      return likelihoods(tables, conditions);
    }
    List<JoinedTable> order =
        isInner && tables.size() == joins.size() && canReorder(select, conditions)
            ? JoinOrder.of(tables, conditions)
            : List.of();
    return !order.isEmpty() && context.applies(RewriteRule.SAMPLED_FILTER)
        ? reorder(select.tree().from(), order)
        : List.of();
  }

  private List<JoinedTable> tablesOf(List<BoundJoin> joins) {
    List<JoinedTable> tables = new ArrayList<>();
    for (BoundJoin join : joins) {
      String name = Conditions.tableOf(join, context);
      if (name != null && context.indexes().hasRowid(name)) {
        tables.add(new JoinedTable(name, join, context, expressions));
      }
    }
    return tables;
  }

  /** Whether an index finds the rows of one value, which SQLite knows to be a good start. */
  private static boolean isLookedUp(JoinedTable table, Conditions conditions) {
    return table.hasIndexOn(
        conditions.fixedColumns(
            table.source(),
            value -> Conditions.referencesIn(value).stream().allMatch(Reference::isOuter)));
  }

  private static List<Bound> unindexedFilters(JoinedTable table, Conditions conditions) {
    return table.filtersIn(conditions).stream()
        .filter(each -> !table.hasIndexOn(Conditions.columnsOf(table.source(), each)))
        .toList();
  }

  private List<String> likelihoods(List<JoinedTable> tables, Conditions conditions)
      throws StatementException {
    List<String> estimates = new ArrayList<>();
    for (JoinedTable table : tables) {
      List<Bound> filters = unindexedFilters(table, conditions);
      double share = rounded(table.shareOf(filters));
      if (share < 1 && context.applies(RewriteRule.SAMPLED_FILTER)) {
        String column = Conditions.referencesIn(filters.get(0)).get(0).column().name();
        String name = Words.name(table.alias()) + "." + Words.name(column);
        estimates.add(String.format(Locale.ROOT, "likelihood(%1$s IS %1$s, %2$.6f)", name, share));
      }
    }
    return estimates;
  }

  private static double rounded(double share) {
    return Math.pow(STEP, Math.round(Math.log(Math.max(share, 1e-5)) / Math.log(STEP)));
  }

  /**
   * Whether the query reads all rows of its join once, so that no index could serve its LIMIT or an
   * outer row, and whether nothing depends on the order of its tables.
   */
  private boolean canReorder(BoundSelect select, Conditions conditions) {
    QueryTree.Select tree = select.tree();
    return (select.hasAggregate()
            || !tree.groupBy().isEmpty()
            || !LIMIT.matcher(conditions.all().get(0).source()).find())
        && tree.from().size() <= TABLES_MAX
        && select.from().sets() == null
        && tree.from().stream().allMatch(join -> join.using().isEmpty())
        && tree.outputs().stream().noneMatch(output -> output.expression().form() == Form.STAR)
        && conditions.all().stream()
            .noneMatch(each ->
                each.contains(part -> part.meaning() instanceof Reference name && name.isOuter()));
  }

  /** Writes the tables with CROSS JOIN, whose order SQLite keeps. Returns the conditions of ON. */
  private List<String> reorder(List<Join> written, List<JoinedTable> order) {
    List<String> conditions = new ArrayList<>();
    StringJoiner from = new StringJoiner(" CROSS JOIN ");
    for (JoinedTable table : order) {
      Join join = table.join().tree();
      String alias = join.alias() == null ? "" : " AS " + Words.name(join.alias());
      from.add(text.current(((QueryTree.Named) join.source()).span()) + alias);
      if (join.on() != null) {
        conditions.add("(" + text.current(join.on().span()) + ")");
      }
    }
    text.replace(
        written.get(0).span().through(written.get(written.size() - 1).span()), from.toString());
    return conditions;
  }
}
