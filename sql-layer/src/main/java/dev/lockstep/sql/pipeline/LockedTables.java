package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.statement.InsertTarget;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the tables whose rows a query with {@code FOR UPDATE} locks. */
final class LockedTables {
  /**
   * An item of the FROM clause.
   *
   * @param alias the table's name if it has no alias; empty for a subquery without one
   * @param table null for a subquery, a common table or a function
   */
  private record Source(String alias, InsertTarget table, QueryTree.Join join) {
    boolean isLockable() {
      return table != null && !table.keyColumns().isEmpty();
    }

    boolean isTable(String name) {
      return table != null && SqlNames.same(table.table(), name);
    }

    boolean hasColumn(String name) {
      return table != null
          && table.columns().stream().anyMatch(column -> SqlNames.same(column.label(), name));
    }

    boolean hasIntegerKey() {
      return table.keyColumns().size() == 1
          && table.keyColumns().get(0).declaredType().equals("INTEGER");
    }

    String key(String prefix) {
      List<String> columns =
          table.keyColumns().stream().map(column -> prefix + Words.name(column.label())).toList();
      return hasIntegerKey()
          ? columns.get(0)
          : columns.stream()
              .map(column -> "quote(" + column + ")")
              .collect(Collectors.joining(" || ',' || ", "(", ")"));
    }
  }

  /** The query's common tables, by their lower-case names. */
  private final Map<String, QueryTree.CommonTable> common;

  private final Catalog catalog;
  private final List<Source> sources = new ArrayList<>();

  private LockedTables(QueryTree query, Catalog catalog) {
    this.common = InnerTables.commonTablesIn(query, Map.of());
    this.catalog = catalog;
  }

  /**
   * Returns the keys of the tables to lock.
   *
   * @param names the aliases, tables or columns after OF; empty for all tables
   */
  static List<RowLock.Key> keys(QueryTree query, List<String> names, Catalog catalog)
      throws StatementException, SQLException {

    LockedTables tables = new LockedTables(query, catalog);
    tables.add(query.selects().get(0).from());
    List<Source> named = new ArrayList<>();
    for (String name : names) {
      named.addAll(tables.named(name));
    }
    List<RowLock.Key> keys = new ArrayList<>();
    for (Source source : tables.where(each -> names.isEmpty() || named.contains(each))) {
      if (source.isLockable()) {
        keys.add(tables.keyOf(source));
        continue;
      }
      for (InnerTables.Use use : InnerTables.of(source.join(), tables.common, catalog)) {
        keys.add(tables.keyOf(use, source.alias()));
      }
    }
    return keys;
  }

  /** Finds the row of a table within a view or subquery by its primary key. */
  private RowLock.Key keyOf(InnerTables.Use use, String alias)
      throws StatementException, SQLException {
    String table = use.table.table();
    List<String> primaryKey =
        catalog.table(table).columns().stream()
            .filter(column -> column.primaryKey() > 0)
            .map(column -> SqlNames.lower(column.name()))
            .toList();
    if (primaryKey.isEmpty() || !use.shown.keySet().containsAll(primaryKey)) {
      throw InnerTables.refusal("a view or subquery that lacks the primary key of " + table);
    }
    // Inner names must not hide the outer columns of a subquery without an alias.
    String prefix = alias.isEmpty() ? "" : Words.name(alias) + ".";
    List<String> columns = new ArrayList<>();
    List<String> conditions = new ArrayList<>();
    for (String column : primaryKey) {
      String inner = "lockstep_key" + columns.size();
      columns.add(Words.name(column) + " AS " + inner);
      conditions.add(inner + " IS " + prefix + Words.name(use.shown.get(column)));
    }
    String key = new Source(alias, use.table, null).key("");
    String lookup =
        "(SELECT lockstep_row FROM (SELECT %s AS lockstep_row, %s FROM main.%s) WHERE %s)"
            .formatted(
                key,
                String.join(", ", columns),
                Words.name(table),
                String.join(" AND ", conditions));
    return new RowLock.Key(SqlNames.lower(table), lookup, key, lookup);
  }

  private RowLock.Key keyOf(Source source) throws SQLException {
    String table = source.table().table();
    String alias = Words.name(source.alias());
    String expression = source.key(alias + ".");
    String selected = expression;
    if (!source.hasIntegerKey() && !source.hasColumn("rowid") && !catalog.isWithoutRowid(table)) {
      // Selecting the key itself could rule out a covering index. The query would then get another
      // plan, and other rows for its LIMIT. Every index has the rowid.
      selected =
          "(SELECT %s FROM main.%s AS lockstep_keyed WHERE lockstep_keyed.rowid = %s.rowid)"
              .formatted(source.key(""), Words.name(table), alias);
      expression = "iif(%s.rowid IS NULL, NULL, %s)".formatted(alias, expression);
    }
    return new RowLock.Key(SqlNames.lower(table), expression, source.key(""), selected);
  }

  private void add(List<QueryTree.Join> joins) throws SQLException {
    for (QueryTree.Join join : joins) {
      if (join.source() instanceof QueryTree.Nested nested) {
        add(nested.joins());
        if (nested.joins().size() == 1 && join.alias() != null) {
          Source inner = sources.removeLast();
          sources.add(new Source(join.alias(), inner.table(), inner.join()));
        }
      } else if (join.source() instanceof QueryTree.Named named) {
        boolean isCommon =
            named.schema() == null && common.containsKey(SqlNames.lower(named.name()));
        sources.add(
            new Source(
                Objects.requireNonNullElse(join.alias(), named.name()),
                isCommon ? null : InsertTarget.ofTable(catalog.connection(), named.name()),
                join));
      } else {
        sources.add(new Source(Objects.requireNonNullElse(join.alias(), ""), null, join));
      }
    }
  }

  private List<Source> named(String name) throws StatementException {
    List<Source> found = where(source -> SqlNames.same(source.alias(), name));
    if (found.isEmpty()) {
      found = where(source -> source.isTable(name));
    }
    if (found.isEmpty()) {
      found = where(source -> source.hasColumn(name));
    }
    if (found.isEmpty()) {
      throw Refusal.unsupported("FOR UPDATE OF " + name + ", which is not in the FROM clause");
    }
    return found;
  }

  private List<Source> where(Predicate<Source> condition) {
    return sources.stream().filter(condition).toList();
  }
}
