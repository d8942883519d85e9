package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sources and conditions of one SELECT, UPDATE or DELETE.
 *
 * @param from the entries of its FROM clause, without those in parentheses
 * @param conditions the parts that AND joins in WHERE and in each ON
 */
record Block(Scope scope, List<Join> from, @Nullable Expression where, List<Condition> conditions) {

  /**
   * A part of WHERE or ON.
   *
   * @param join the one whose ON it is part of, or null
   * @param isNested whether that join stands in parentheses
   */
  record Condition(Expression node, @Nullable Join join, boolean isNested) {
    /** Whether it means the same in WHERE, provided that there is no RIGHT or FULL join. */
    boolean filtersAllRows() {
      return !isNested && (join == null || !join.isLeftOuter());
    }
  }

  static Block of(Scope scope, List<Join> from, @Nullable Expression where) {
    List<Condition> conditions = new ArrayList<>();
    addConditions(from, false, conditions);
    conjuncts(where).forEach(node -> conditions.add(new Condition(node, null, false)));
    return new Block(scope, from, where, conditions);
  }

  private static void addConditions(List<Join> joins, boolean isNested, List<Condition> all) {
    for (Join join : joins) {
      if (join.source() instanceof QueryTree.Nested nested) {
        addConditions(nested.joins(), true, all);
      }
      conjuncts(join.on()).forEach(node -> all.add(new Condition(node, join, isNested)));
    }
  }

  static List<Expression> conjuncts(@Nullable Expression condition) {
    List<Expression> parts = new ArrayList<>();
    Deque<Expression> open = new ArrayDeque<>(Stream.ofNullable(condition).toList());
    while (!open.isEmpty()) {
      Expression node = open.pop().ungrouped();
      if (node.form() == Form.PREDICATE && node.name().equals("AND")) {
        node.operands().reversed().forEach(open::push);
      } else {
        parts.add(node);
      }
    }
    return parts;
  }

  Effects effectsOf(Condition condition) {
    return scope.effectsOf(condition.node());
  }

  boolean hasRightJoin() {
    return anyJoin(from, Join::isRightOuter);
  }

  boolean hasNestedJoin() {
    return anyJoin(from, join -> join.source() instanceof QueryTree.Nested);
  }

  boolean mergesColumns() {
    return anyJoin(from, join -> join.natural() || !join.using().isEmpty());
  }

  /** Whether USING or NATURAL may compare a column whose expression is risky. */
  boolean mergesRiskyColumn() {
    List<Rows> risky =
        scope.sources.stream()
            .map(source -> source.rows)
            .filter(rows -> rows.riskOfColumns() != Risk.NONE)
            .toList();
    Predicate<String> isRisky =
        name ->
            risky.stream()
                .anyMatch(rows -> {
                  Rows.Column column = rows.column(name);
                  return !rows.hasAllNames() || (column != null && column.risk() != Risk.NONE);
                });
    return !risky.isEmpty()
        && anyJoin(from, join -> join.natural() || join.using().stream().anyMatch(isRisky));
  }

  private static boolean anyJoin(List<Join> joins, Predicate<Join> test) {
    return joins.stream()
        .anyMatch(join ->
            test.test(join)
                || (join.source() instanceof QueryTree.Nested nested
                    && anyJoin(nested.joins(), test)));
  }

  /** Returns the latest moment at which one of some sources hides a row. */
  Hiding hidingOf(Collection<Source> sources) {
    Hiding hiding =
        sources.stream().map(each -> each.rows.hiding()).reduce(Hiding.NONE, Hiding::and);
    return hiding != Hiding.NONE && hasRightJoin() ? Hiding.AT_THE_END : hiding;
  }

  /** Returns how the block itself hides rows, if it is part of a view. */
  Hiding ownHiding() {
    if (conditions.isEmpty() && !mergesColumns()) {
      return Hiding.NONE;
    } else if (hasRightJoin()) {
      return Hiding.AT_THE_END;
    } else if (conditions.stream().anyMatch(each -> each.node().form() == Form.EXISTS)) {
      return Hiding.IN_AN_ADDED_LOOP;
    }
    return isJoin() ? Hiding.IN_SEVERAL_LOOPS : Hiding.IN_ONE_LOOP;
  }

  boolean isJoin() {
    return scope.sources.size() > 1 || scope.sources.stream().anyMatch(each -> each.rows.isJoin());
  }

  /** Whether SQLite may test a risky condition in the outermost loop, whichever that is. */
  boolean floats(Condition condition) {
    return !effectsOf(condition).isLeakproof()
        && !isTestedFirst(condition.node())
        && !readsTable(condition.node());
  }

  /**
   * Whether SQLite tests this before all loops if it is a part of WHERE. It does so only without
   * columns and subqueries, and with functions that are declared deterministic.
   */
  boolean isTestedFirst(Expression condition) {
    return isConstant(condition) && !condition.contains(node -> node.form() == Form.NOW);
  }

  /** Like {@link #isTestedFirst}, but allows words such as CURRENT_DATE. */
  boolean isConstant(Expression value) {
    return !value.contains(node ->
        switch (node.form()) {
          case COLUMN -> !node.isWord("TRUE") && !node.isWord("FALSE");
          case CALL -> !scope.relations().isDeterministic(node.name());
          case PREDICATE -> !Risk.hasPattern(node) && Risk.ofNode(node) != Risk.NONE;
          default -> node.query() != null;
        });
  }

  /** Whether an expression reads a table of this block, even once SQLite has simplified it. */
  boolean readsTable(Expression node) {
    return keeps(node, name -> scope.originOf(name) != null);
  }

  /** Whether an expression names a column of this block, even once SQLite has simplified it. */
  boolean namesColumn(Expression node) {
    return keeps(
        node, name -> scope.effectsOf(name).isExact() && !scope.effectsOf(name).reads().isEmpty());
  }

  /** SQLite drops {@code x AND 0} and {@code x IN ()}, and {@code x IS NULL} if x never is. */
  private boolean keeps(Expression node, Predicate<Expression> isWanted) {
    if (node.query() != null) {
      return scope.rowsOf(node.query()).outerNames().stream().anyMatch(isWanted);
    } else if (node.form() == Form.COLUMN) {
      return isWanted.test(node);
    } else if (node.form() == Form.PREDICATE && node.name().equals("AND")) {
      return node.operands().stream().allMatch(operand -> keeps(operand, isWanted));
    }
    boolean isTest = node.form() == Form.COMPARISON || node.form() == Form.PREDICATE;
    boolean testsNull =
        isTest
            && (node.name().startsWith("IS") || node.name().endsWith("NULL"))
            && Set.of(Form.COLUMN, Form.SIGN).contains(node.operand(0).bare().form());
    boolean hasNoMembers = isTest && node.name().endsWith("IN") && node.operands().size() == 1;
    return !testsNull
        && !hasNoMembers
        && node.operands().stream().anyMatch(operand -> keeps(operand, isWanted));
  }

  /** Whether no other condition lets SQLite search for the rows that this one joins. */
  boolean isOnlyLink(Condition condition) {
    Set<Source> linked = effectsOf(condition).reads();
    return isLink(condition.node())
        && conditions.stream()
            .filter(other -> isLink(other.node()))
            .map(this::effectsOf)
            .noneMatch(other -> other.isLeakproof() && other.reads().equals(linked));
  }

  private boolean isLink(Expression node) {
    if (node.form() != Form.COMPARISON || !Set.of("=", "==", "IS", "IN").contains(node.name())) {
      return false;
    }
    Set<Source> left = scope.effectsOf(node.operand(0)).reads();
    Effects right = scope.effectsOf(node.operands().subList(1, node.operands().size()));
    return !left.isEmpty() && !right.reads().isEmpty() && !right.readsAny(left);
  }
}
