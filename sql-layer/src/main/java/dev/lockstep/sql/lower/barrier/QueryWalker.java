package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes queries from the inside out, and has a {@link Barrier} put into each SELECT. */
final class QueryWalker {
  private final Relations relations;

  /** Null in a stored view, which stays as it is. The conditions there are those that hide rows. */
  private final @Nullable Edits edits;

  QueryWalker(Relations relations, @Nullable Edits edits) {
    this.relations = relations;
    this.edits = edits;
  }

  Relations relations() {
    return relations;
  }

  /**
   * Describes a query.
   *
   * @param isSource whether it can stand in a FROM clause, where SQLite may flatten it
   */
  Rows query(QueryTree query, @Nullable Scope outer, boolean isSource) {
    Scope common = withCommonTables(query.with(), outer);
    Effects limits = common.effectsOf(query.limits());
    Rows rows = select(query.selects().getFirst(), query, common, isSource).with(limits);
    for (Select select : query.selects().subList(1, query.selects().size())) {
      rows = rows.and(select(select, query, common, isSource));
    }
    if (!query.limits().isEmpty()) {
      // SQLite moves no condition past a LIMIT, and refuses one that is no integer.
      boolean isValid = query.limits().stream().allMatch(QueryWalker::isInteger);
      return rows.with(Effects.of(isValid ? Risk.NONE : Risk.FAILS)).apart(Hiding.NONE);
    } else if (edits == null
        && (query.connectors().contains(Connector.EXCEPT)
            || query.connectors().contains(Connector.INTERSECT))) {
      return rows.apart(Hiding.IN_ONE_LOOP);
    }
    return query.selects().size() > 1 || !query.orderBy().isEmpty()
        ? rows.with(Effects.of(rows.riskOfColumns()))
        : rows;
  }

  private static boolean isInteger(Expression node) {
    return node.form() == Form.NUMBER && node.name().matches("-?\\d{1,18}");
  }

  /** Returns a scope with common tables. Each of them can see all, also itself. */
  Scope withCommonTables(List<CommonTable> tables, @Nullable Scope outer) {
    Scope scope = new Scope(outer, this);
    Map<CommonTable, Rows> described = new IdentityHashMap<>();
    for (CommonTable table : tables) {
      scope.addCommonTable(
          table.name(),
          () -> {
            Rows rows = described.get(table);
            if (rows == null) {
              described.put(table, Rows.UNKNOWN);
              rows = query(table.query(), scope, /* isSource= */ !table.materialized());
              // SQLite stores all columns of a common table that is used twice.
              rows = rows.named(table.columns()).with(Effects.of(rows.riskOfColumns()));
              rows = table.materialized() ? rows.apart(Hiding.NONE) : rows;
              described.put(table, rows);
            }
            return rows;
          });
    }
    tables.forEach(table -> scope.commonTable(table.name()));
    return scope;
  }

  /** Adds the entries of a FROM clause to a scope. Their subqueries see only the outer one. */
  void addSources(List<Join> joins, Scope scope, Scope outer) {
    addSources(joins, null, scope, outer);
  }

  private void addSources(
      List<Join> joins, @Nullable List<String> namesOfGroups, Scope scope, Scope outer) {
    for (Join join : joins) {
      List<String> names = new ArrayList<>(Stream.ofNullable(join.name()).toList());
      names.addAll(namesOfGroups == null ? List.of() : namesOfGroups);
      if (join.source() instanceof QueryTree.Nested nested) {
        addSources(nested.joins(), names, scope, outer);
      } else {
        scope.sources.add(new Source(join, names, rowsOf(join, outer), namesOfGroups != null));
      }
    }
  }

  private Rows rowsOf(Join join, Scope outer) {
    if (join.source() instanceof QueryTree.Derived derived) {
      return query(derived.query(), outer, /* isSource= */ true);
    }
    QueryTree.Named named = (QueryTree.Named) join.source();
    if (named.schema() != null && !SqlNames.same("main", named.schema())) {
      return Relations.FOREIGN;
    }
    Rows common = named.schema() == null ? outer.commonTable(named.name()) : null;
    return common == null ? relations.named(named.name()) : common;
  }

  /** Returns the effects of finding a block's rows, and visits the subqueries that take part. */
  Effects effectsOf(Block block) {
    List<Effects> all = new ArrayList<>();
    for (Source source : block.scope().sources) {
      all.add(new Effects(source.rows.risk(), Set.of(), source.rows.outerNames(), true));
      if (source.join != null && source.join.source() instanceof QueryTree.Named named) {
        all.add(block.scope().effectsOf(named.arguments()));
      }
    }
    block.conditions().forEach(condition -> all.add(block.effectsOf(condition)));
    all.add(Effects.of(block.mergesRiskyColumn() ? Risk.FAILS : Risk.NONE));
    return Effects.ofAll(all);
  }

  private Rows select(Select select, QueryTree query, Scope outer, boolean isSource) {
    Scope scope = new Scope(outer, this);
    addSources(select.from(), scope, outer);
    Block block = Block.of(scope, select.from(), select.where());
    List<Effects> effects = new ArrayList<>();
    for (Output output : select.outputs()) {
      effects.add(scope.effectsOf(output.expression()).withRisk(Risk.NONE));
      if (edits != null && !select.isValues()) {
        edits.keepLabel(output);
      }
    }
    Rows results = resultsOf(select, block);
    select.outputs().stream()
        .filter(output -> output.alias() != null)
        .forEach(output -> scope.addAlias(output.alias(), output.expression()));
    effects.add(effectsOf(block));
    effects.add(scope.effectsOf(select.clauses()));
    if (select.span().equals(query.selects().getFirst().span())) {
      effects.add(scope.effectsOf(query.orderBy()));
    }
    Hiding hiding;
    if (edits == null) {
      Hiding ofGroups = select.having() == null ? Hiding.NONE : Hiding.IN_ONE_LOOP;
      hiding = block.hidingOf(scope.sources).and(block.ownHiding()).and(ofGroups);
    } else {
      hiding = Barrier.inSelect(block, select, query, isSource, edits);
    }
    boolean floats =
        block.conditions().stream().anyMatch(block::floats)
            || scope.sources.stream().anyMatch(source -> source.rows.floats());
    Rows rows =
        new Rows(
                results.columns(),
                results.hasAllNames(),
                hiding,
                block.isJoin(),
                Risk.NONE,
                floats,
                List.of())
            .with(Effects.ofAll(effects));
    if (select.mergesRows()
        || select.outputs().stream()
            .anyMatch(each -> each.expression().contains(Expression::isAggregateCall))) {
      // SQLite may still push the reader's conditions into it.
      return rows.apart(hiding == Hiding.NONE ? hiding : Hiding.IN_ONE_LOOP);
    }
    boolean mayBeStored =
        select.from().isEmpty()
            || select.outputs().stream()
                .anyMatch(each -> each.expression().contains(QueryWalker::isWindow));
    return mayBeStored ? rows.with(Effects.of(rows.riskOfColumns())) : rows;
  }

  private static boolean isWindow(Expression node) {
    return node.form() == Form.WINDOW;
  }

  /** Returns rows of which only the columns count. */
  private static Rows resultsOf(Select select, Block block) {
    Scope scope = block.scope();
    List<Rows.Column> columns = new ArrayList<>();
    boolean hasAllNames = !select.isValues();
    for (Output output : select.outputs()) {
      Expression value = output.expression();
      if (value.form() != Form.STAR) {
        String name = value.bare().form() == Form.COLUMN ? value.bare().name() : "";
        name = Objects.requireNonNullElse(output.alias(), name);
        hasAllNames &= !name.isEmpty();
        columns.add(
            new Rows.Column(name, scope.effectsOf(value).risk(), scope.originOf(value), true));
        continue;
      }
      // With these joins, a merged column may come from either side.
      boolean isExact = !(block.mergesColumns() && (block.hasRightJoin() || block.hasNestedJoin()));
      Risk worst =
          scope.sources.stream()
              .map(each -> each.rows.riskOfColumns())
              .reduce(Risk.NONE, Risk::and);
      for (Source source : scope.sources) {
        if (source.answersTo(value.qualifier())) {
          hasAllNames &= source.rows.hasAllNames() && isExact;
          (value.qualifier() == null ? scope.starOf(source) : source.rows.columns())
              .stream()
                  .filter(Rows.Column::inStar)
                  .map(each -> isExact ? each : new Rows.Column(each.name(), worst, null, true))
                  .forEach(columns::add);
        }
      }
    }
    return new Rows(
        columns,
        hasAllNames && Rows.areDistinct(columns),
        Hiding.NONE,
        false,
        Risk.NONE,
        false,
        List.of());
  }
}
