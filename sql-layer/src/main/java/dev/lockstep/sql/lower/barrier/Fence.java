package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.catalog.IndexTerms;
import dev.lockstep.sql.lower.AddedQueries;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A subquery around a source, which SQLite neither flattens nor pushes conditions into, because of
 * its LIMIT and OFFSET. It gets a copy of each leakproof filter of the source, for the indexes.
 */
record Fence(Block block, Edits edits) {

  void around(Source source) {
    Join join = Objects.requireNonNull(source.join);
    String alias = Words.name(Objects.requireNonNullElse(join.name(), "lockstep_source"));
    Probes probes = Probes.none();
    Set<String> filters = filtersOf(source, probes);
    filters.addAll(probes.inWhere());
    String start =
        "SELECT %s.* FROM %s"
            .formatted(alias, probes.atEntry().isEmpty() ? "" : Entry.with(probes.atEntry()));
    String end =
        " AS "
            + alias
            + (filters.isEmpty() ? "" : " WHERE " + String.join(" AND ", filters))
            + AddedQueries.END_OF_FENCE;
    if (join.source() instanceof QueryTree.Derived derived) {
      Span query = derived.query().span();
      edits.replace(query, start + "(" + edits.current(query) + ")" + end);
    } else {
      Span name = ((QueryTree.Named) join.source()).span();
      String outerAlias = join.alias() == null ? " AS " + alias : "";
      edits.replace(name, "(" + start + edits.current(name) + end + ")" + outerAlias);
    }
  }

  boolean hasFilter(Source source) {
    return !filtersOf(source, Probes.none()).isEmpty();
  }

  /** Returns the filters, and adds the probes that they need to {@code all}. */
  private Set<String> filtersOf(Source source, Probes all) {
    Set<String> filters = new LinkedHashSet<>();
    Probes.Finder finder = new Probes.Finder(block, edits, Set.of());
    for (Block.Condition condition : block.conditions()) {
      Expression node = condition.node();
      Effects effects = block.effectsOf(condition);
      if (!restricts(condition, source) || !effects.isExact()) {
        continue;
      }
      Probes probes = effects.reads().equals(Set.of(source)) ? finder.of(condition) : null;
      if (probes != null) {
        filters.add("(" + edits.current(node.span()) + ")");
        all.addAll(probes);
      } else if (isEquality(node)) {
        addImplied(node.operand(0), node.operand(1), source, filters);
        addImplied(node.operand(1), node.operand(0), source, filters);
      }
    }
    return filters;
  }

  /** Whether the source's rows that fail a condition have no part in the result. */
  private boolean restricts(Block.Condition condition, Source source) {
    if (block.hasRightJoin() || source.isNested) {
      return false;
    }
    return source.isLeftJoined()
        ? condition.join() != null
            && condition.join().span().equals(Objects.requireNonNull(source.join).span())
        : condition.filtersAllRows();
  }

  /** From {@code own = other} and {@code other = ?} follows {@code own = ?}. */
  private void addImplied(Expression own, Expression other, Source source, Set<String> filters) {
    Scope scope = block.scope();
    if (!scope.effectsOf(own).reads().equals(Set.of(source)) || !compareAlike(own, other)) {
      return;
    }
    for (Block.Condition condition : block.conditions()) {
      Expression test = condition.node();
      if (condition.filtersAllRows()
          && isEquality(test)
          && IndexTerms.areAlike(test.operand(0), other)
          && scope.effectsOf(test.operand(0)).reads().equals(scope.effectsOf(other).reads())
          && Set.of(Form.PARAMETER, Form.NUMBER, Form.STRING).contains(test.operand(1).form())) {
        filters.add(edits.current(own.span()) + " = " + edits.current(test.operand(1).span()));
      }
    }
  }

  /** Whether both are columns with the same affinity, and without a collation. */
  private boolean compareAlike(Expression one, Expression other) {
    Rows.Origin first = block.scope().originOf(one);
    Rows.Origin second = block.scope().originOf(other);
    return first != null
        && second != null
        && SqlNames.same(first.column().declaration(), second.column().declaration())
        && first.table().strict() == second.table().strict()
        && Stream.of(first, second)
            .allMatch(each ->
                each.table().createTable() != null
                    && !each.table()
                        .model()
                        .collations()
                        .containsKey(SqlNames.lower(each.column().name())));
  }

  private static boolean isEquality(Expression node) {
    return node.form() == Form.COMPARISON && (node.name().equals("=") || node.name().equals("=="));
  }
}
