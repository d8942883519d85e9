package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.facts.inlining.SourceSize.Column;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The views and tables of one version of the schema. Reading them compiles no view. */
final class StoredSources {
  private final Connection connection;
  private final Map<String, String> views = new HashMap<>();
  private final Map<String, SourceSize> tables = new HashMap<>();

  StoredSources(Connection connection) throws SQLException {
    this.connection = connection;
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT name, sql FROM main.sqlite_schema WHERE type = 'view'")) {
      while (rows.next()) {
        addView(rows.getString(1), rows.getString(2));
      }
    }
  }

  void addView(String name, String definition) {
    views.putIfAbsent(SqlNames.lower(name), definition);
  }

  boolean hasViews() {
    return !views.isEmpty();
  }

  /** Returns the CREATE VIEW statement, or null if there is no such view. */
  String viewDefinition(String name) {
    return views.get(SqlNames.lower(name));
  }

  /** Returns the tree of a view's definition, or null if there is no such view. */
  StatementTree parseView(String name) {
    String definition = viewDefinition(name);
    return definition == null ? null : SqlParser.tryParse(definition);
  }

  List<StoredDefinition> viewsAndTriggers() throws SQLException {
    return StoredDefinition.ofTypes(connection, "view", "trigger");
  }

  /** Returns the CREATE TABLE statement, or an empty string if there is no such table. */
  String tableDefinition(String name) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT sql FROM main.sqlite_schema WHERE type = 'table' AND name = ? COLLATE"
                + " NOCASE")) {
      statement.setString(1, name);
      try (ResultSet row = statement.executeQuery()) {
        return row.next() ? row.getString(1) : "";
      }
    }
  }

  /** Returns a table's columns, or none if the table is missing or unusable. */
  SourceSize table(String name) throws SQLException {
    SourceSize table = tables.get(SqlNames.lower(name));
    if (table == null) {
      table = new SourceSize(columnsOf(name), Size.NONE);
      if (!table.columns.isEmpty()) {
        tables.put(SqlNames.lower(name), table);
      }
    }
    return table;
  }

  private List<Column> columnsOf(String table) throws SQLException {
    List<Column> columns = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery("PRAGMA main.table_xinfo(" + SqlNames.quoted(table) + ")")) {
      while (rows.next()) {
        // The value 1 marks a virtual table's hidden column, which * does not include.
        if (rows.getInt("hidden") != 1) {
          columns.add(new Column(rows.getString("name"), Size.LEAF));
        }
      }
      return columns;
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        return List.of();
      }
      throw e;
    }
  }
}
