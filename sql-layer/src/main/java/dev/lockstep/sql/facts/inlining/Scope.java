package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.facts.inlining.SourceSize.Column;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The names that are visible in one part of a statement. */
final class Scope {
  /** SQLite refuses a longer FROM clause, so further sources need not slow down each lookup. */
  private static final int SOURCES_MAX = 200;

  /** A common table, and the scope of its query. */
  record Definition(CommonTable table, Scope scope) {}

  private record Source(String alias, SourceSize size) {
    boolean matches(String qualifier) {
      return qualifier == null || (alias != null && SqlNames.same(alias, qualifier));
    }
  }

  private final Scope outer;
  private final Map<String, CommonTable> commonTables = new HashMap<>();
  private final List<Source> sources = new ArrayList<>();

  /** The sources within joins in parentheses, under the aliases of those joins. */
  private final List<Source> aliased = new ArrayList<>();

  /** The columns of USING in a RIGHT or FULL join, by their names in lower case. */
  private final Map<String, Size> coalesced = new HashMap<>();

  Scope() {
    this(null);
  }

  Scope(Scope outer) {
    this.outer = outer;
  }

  /** Returns an inner scope that has the tables of a WITH clause. */
  Scope with(List<CommonTable> tables) {
    Scope inner = new Scope(this);
    tables.forEach(table -> inner.commonTables.put(SqlNames.lower(table.name()), table));
    return inner;
  }

  /** Returns the common table with this name, or null. */
  Definition commonTable(String name) {
    CommonTable table = commonTables.get(SqlNames.lower(name));
    if (table != null) {
      return new Definition(table, this);
    }
    return outer == null ? null : outer.commonTable(name);
  }

  /** Adds a source. Its columns are hidden by those of earlier sources. The alias may be null. */
  void add(String alias, SourceSize size) {
    if (sources.size() < SOURCES_MAX) {
      sources.add(new Source(alias, size));
    }
  }

  /** Lets the alias of a join in parentheses stand for the sources from {@code first} on. */
  void addAlias(String alias, int first) {
    if (alias != null) {
      for (Source source : List.copyOf(sources.subList(first, sources.size()))) {
        aliased.add(new Source(alias, source.size()));
      }
    }
  }

  int sourceCount() {
    return sources.size();
  }

  /** Returns the columns that a NATURAL join of the sources from {@code first} on compares. */
  List<String> namesSharedWith(int first) {
    List<Source> left = sources.subList(0, first);
    return sources.subList(first, sources.size()).stream()
        .flatMap(source -> source.size().columns.stream())
        .map(Column::name)
        .filter(name -> left.stream().anyMatch(source -> source.size().column(name) != null))
        .toList();
  }

  /**
   * Returns the size of the comparison for a column of USING.
   *
   * @param coalesces whether the column's bare name then stands for its value on either side
   */
  Size merge(String name, boolean coalesces) {
    Size both =
        sources.stream()
            .map(source -> source.size().column(name))
            .filter(Objects::nonNull)
            .reduce(Size.NONE, Size::plus)
            .withOperator();
    if (coalesces) {
      coalesced.put(SqlNames.lower(name), both);
    }
    return both.withoutPushDown();
  }

  /** Whether the expression names a column of one of the sources from {@code first} on. */
  boolean namesSourceFrom(int first, Expression expression) {
    return expression.contains(part ->
        part.form() == Expression.Form.COLUMN
            && sources.indexOf(sourceOf(part.qualifier(), part.name())) >= first);
  }

  /** Returns the size of a column reference. The qualifier may be null. */
  Size column(String qualifier, String name) {
    Size merged = qualifier == null ? coalesced.get(SqlNames.lower(name)) : null;
    if (merged != null) {
      return merged;
    }
    Source source = sourceOf(qualifier, name);
    if (source != null) {
      return source.size().column(name);
    }
    return outer == null ? Size.LEAF : outer.column(qualifier, name);
  }

  /** Whether the expression names columns of several sources. Outer queries count as one. */
  boolean spansSources(Expression expression) {
    Set<Source> named = new HashSet<>();
    return expression.contains(part ->
        part.form() == Expression.Form.COLUMN
            && named.add(sourceOf(part.qualifier(), part.name()))
            && named.size() > 1);
  }

  private Source sourceOf(String qualifier, String name) {
    for (List<Source> candidates : List.of(sources, aliased)) {
      for (Source source : candidates) {
        if (source.matches(qualifier) && source.size().column(name) != null) {
          return source;
        }
      }
    }
    return null;
  }

  /** Returns the columns of {@code qualifier.*}, or those of {@code *} for null. */
  List<Column> star(String qualifier) {
    return Stream.concat(sources.stream(), qualifier == null ? Stream.empty() : aliased.stream())
        .filter(source -> source.matches(qualifier))
        .flatMap(source -> source.size().columns.stream())
        .map(each ->
            qualifier == null
                ? new Column(
                    each.name(), coalesced.getOrDefault(SqlNames.lower(each.name()), each.size()))
                : each)
        .toList();
  }
}
