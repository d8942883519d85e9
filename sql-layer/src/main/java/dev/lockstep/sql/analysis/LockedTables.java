package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.standard.Words;
import dev.lockstep.sql.statement.InsertTarget;
import dev.lockstep.sql.statement.RowLock;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqliteParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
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
  private record Source(String alias, InsertTarget table) {
    boolean isLockable() {
      return table != null && !table.keyColumns().isEmpty();
    }

    boolean isTable(String name) {
      return table != null && SqlNames.same(table.table(), name);
    }

    boolean hasColumn(String name) {
      return isLockable()
          && table.columns().stream().anyMatch(column -> SqlNames.same(column.label(), name));
    }

    RowLock.Key key() {
      return new RowLock.Key(SqlNames.lower(table.table()), key(Words.name(alias) + "."), key(""));
    }

    private String key(String prefix) {
      List<String> columns =
          table.keyColumns().stream().map(column -> prefix + Words.name(column.label())).toList();
      return table.keyColumns().get(0).declaredType().equals("INTEGER") && columns.size() == 1
          ? columns.get(0)
          : columns.stream()
              .map(column -> "quote(" + column + ")")
              .collect(Collectors.joining(" || ',' || ", "(", ")"));
    }
  }

  private final QueryTree query;
  private final Connection connection;
  private final List<Source> sources = new ArrayList<>();

  private LockedTables(QueryTree query, Connection connection) {
    this.query = query;
    this.connection = connection;
  }

  /**
   * Returns the keys of the tables to lock.
   *
   * @param names the aliases, tables or columns after OF; empty for all tables
   */
  static List<RowLock.Key> keys(String sql, List<String> names, Connection connection)
      throws StatementException, SQLException {
    if (!(SqliteParser.tryParse(sql) instanceof StatementTree.Read read)) {
      return List.of();
    }
    LockedTables tables = new LockedTables(read.query(), connection);
    tables.add(read.query().selects().get(0).from());
    List<Source> locked =
        new ArrayList<>(names.isEmpty() ? tables.where(Source::isLockable) : List.of());
    for (String name : names) {
      locked.addAll(tables.named(name));
    }
    return locked.stream().map(Source::key).distinct().toList();
  }

  private void add(List<QueryTree.Join> joins) throws SQLException {
    for (QueryTree.Join join : joins) {
      if (join.source() instanceof QueryTree.Nested nested) {
        add(nested.joins());
      } else if (join.source() instanceof QueryTree.Named named) {
        boolean isCommon =
            named.schema() == null
                && query.with().stream()
                    .anyMatch(common -> SqlNames.same(common.name(), named.name()));
        sources.add(
            new Source(
                Objects.requireNonNullElse(join.alias(), named.name()),
                isCommon ? null : InsertTarget.ofTable(connection, named.name())));
      } else {
        sources.add(new Source(Objects.requireNonNullElse(join.alias(), ""), null));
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
    if (found.isEmpty() || !found.stream().allMatch(Source::isLockable)) {
      throw Refusal.unsupported("FOR UPDATE OF " + name + ", which is no table of the query");
    }
    return found;
  }

  private List<Source> where(Predicate<Source> condition) {
    return sources.stream().filter(condition).toList();
  }
}
