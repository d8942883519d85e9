package dev.lockstep.liquibase;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.UnexpectedLiquibaseException;

/** Reads the current schema in Liquibase's transaction. A missing table gives empty results. */
final class StoredSchema {
  private final Connection connection;

  /** A row of {@code sqlite_schema}, with the definition in SQLite's syntax. */
  record Definition(String name, String table, String sql) {}

  StoredSchema(Database database) {
    connection = ((JdbcConnection) database.getConnection()).getUnderlyingConnection();
  }

  /**
   * Returns the objects of a type such as {@code view}, without virtual tables and automatic
   * indexes.
   */
  List<Definition> definitions(String type) {
    return definitionsWhere("type = ?", type);
  }

  /** Returns the objects of a type that belong to a table or view. */
  List<Definition> definitions(String type, String table) {
    return definitionsWhere("type = ? AND tbl_name = ? COLLATE NOCASE", type, table);
  }

  /** Returns the definition of a view as its author wrote it. */
  Optional<String> writtenView(String name) {
    return values(
            "SELECT sql FROM sqlite_schema WHERE type = 'view' AND name = ? COLLATE NOCASE", name)
        .stream()
        .findFirst();
  }

  private List<Definition> definitionsWhere(String condition, Object... parameters) {
    return rows(
            "SELECT name, tbl_name, sql FROM sqlite_schema AS stored_schema"
                + " WHERE sql NOT LIKE 'CREATE VIRTUAL %' AND "
                + condition,
            parameters)
        .stream()
        .map(row -> new Definition(row.get(0), row.get(1), row.get(2)))
        .toList();
  }

  List<TableConstraint> constraints(String table) {
    return parse(definitions("table", table)).toList();
  }

  List<TableConstraint> constraints(String table, TableConstraint.Kind kind) {
    return constraints(table).stream().filter(constraint -> constraint.kind() == kind).toList();
  }

  List<TableConstraint> foreignKeys() {
    return parse(definitions("table"))
        .filter(key -> key.kind() == TableConstraint.Kind.FOREIGN_KEY)
        .toList();
  }

  /** Returns the foreign keys of other tables that refer to this one. */
  List<TableConstraint> referencesTo(String table) {
    return foreignKeys().stream()
        .filter(key -> table.equalsIgnoreCase(key.parent()) && !table.equalsIgnoreCase(key.table()))
        .toList();
  }

  private static Stream<TableConstraint> parse(List<Definition> tables) {
    return tables.stream()
        .flatMap(table -> TableConstraint.parse(table.name(), table.sql()).stream());
  }

  /** Returns the unique indexes of the form in which Lockstep stores an added unique constraint. */
  List<TableConstraint> uniqueIndexes(String table) {
    List<TableConstraint> keys = new ArrayList<>();
    for (String index :
        values(
            "SELECT name FROM pragma_index_list(?) WHERE `unique` = 1 AND origin = 'c' AND partial"
                + " = 0",
            table)) {
      List<String> columns = values("SELECT name FROM pragma_index_info(?) ORDER BY seqno", index);
      if (columns.stream().allMatch(Objects::nonNull)) {
        keys.add(new TableConstraint(table, index, TableConstraint.Kind.UNIQUE, columns, null));
      }
    }
    return keys;
  }

  /** Returns the views that read a table or view, also through other views. */
  List<String> viewsOn(String table) {
    List<Definition> views = definitions("view");
    List<String> found = new ArrayList<>(List.of(table));
    for (int i = 0; i < found.size(); i++) {
      for (Definition view : views) {
        if (!found.contains(view.name()) && SqlTokens.of(view.sql()).selectsFrom(found.get(i))) {
          found.add(view.name());
        }
      }
    }
    return found.subList(1, found.size());
  }

  /** Returns the tables that store sequences. */
  List<String> sequences() {
    return definitions("table").stream()
        .filter(table ->
            SqlTokens.of(table.sql()).items(0).stream()
                .map(item -> item.name(0))
                .toList()
                .equals(List.of("next_val", "increment_by")))
        .map(Definition::name)
        .toList();
  }

  /**
   * Whether the column is an INTEGER PRIMARY KEY, which is the only primary key without an index.
   */
  boolean isRowid(String table, String column) {
    return !rows(
            "SELECT 1 FROM pragma_table_info(?) WHERE name = ? COLLATE NOCASE AND pk = 1"
                + " AND NOT EXISTS (SELECT 1 FROM pragma_index_list(?) WHERE origin = 'pk')",
            table,
            column,
            table)
        .isEmpty();
  }

  /** Returns the declared types by column name, ignoring case. */
  Map<String, String> columnTypes(String table) {
    Map<String, String> types = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    rows("SELECT name, type FROM pragma_table_xinfo(?)", table)
        .forEach(row -> types.put(row.get(0), row.get(1)));
    return types;
  }

  boolean enforcesForeignKeys() {
    return values("PRAGMA foreign_keys").contains("1");
  }

  boolean isInStandardMode() {
    try {
      return "standard".equals(connection.getClientInfo("sqlMode"));
    } catch (SQLException e) {
      throw new UnexpectedLiquibaseException(e);
    }
  }

  /** Returns the first column of a query. */
  List<String> values(String sql, Object... parameters) {
    return rows(sql, parameters).stream().map(row -> row.get(0)).toList();
  }

  List<List<String>> rows(String sql, Object... parameters) {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      List<List<String>> rows = new ArrayList<>();
      try (ResultSet result = statement.executeQuery()) {
        while (result.next()) {
          List<String> row = new ArrayList<>();
          for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            row.add(result.getString(i));
          }
          rows.add(row);
        }
      }
      return rows;
    } catch (SQLException e) {
      throw new UnexpectedLiquibaseException(e);
    }
  }
}
