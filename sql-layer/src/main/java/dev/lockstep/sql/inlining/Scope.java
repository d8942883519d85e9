package dev.lockstep.sql.inlining;

import dev.lockstep.sql.inlining.SourceSize.Column;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

  /** Returns the size of a column reference. The qualifier may be null. */
  Size column(String qualifier, String name) {
    Source source = sourceOf(qualifier, name);
    if (source != null) {
      return source.size().column(name);
    }
    return outer == null ? Size.LEAF : outer.column(qualifier, name);
  }

  /** Whether the expression names columns of several sources. Outer queries count as one. */
  boolean spansSources(Expression expression) {
    Set<Source> named = new HashSet<>();
    return expression.contains(
        part ->
            part.form() == Expression.Form.COLUMN
                && named.add(sourceOf(part.qualifier(), part.name()))
                && named.size() > 1);
  }

  private Source sourceOf(String qualifier, String name) {
    for (Source source : sources) {
      if (source.matches(qualifier) && source.size().column(name) != null) {
        return source;
      }
    }
    return null;
  }

  /** Returns the columns of {@code qualifier.*}, or those of {@code *} for null. */
  List<Column> star(String qualifier) {
    return sources.stream()
        .filter(source -> source.matches(qualifier))
        .flatMap(source -> source.size().columns.stream())
        .toList();
  }
}
