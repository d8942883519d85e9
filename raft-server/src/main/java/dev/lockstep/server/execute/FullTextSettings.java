package dev.lockstep.server.execute;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes SQLite's full-text module FTS5 load its tables' settings before a write, so that all nodes
 * store the same bytes.
 *
 * <p>The FTS5 commands {@code rebuild} and {@code delete-all} write the version number of the
 * loaded settings to the database. That number is 0 until the connection's first search. A freshly
 * restarted node would thus store a different number than the other nodes.
 *
 * <p>FTS4 and FTS5 also keep some settings in memory after a rollback, such as {@code
 * secure-delete}. So a write that may change one makes the connection reload its tables afterwards.
 */
final class FullTextSettings {
  private static final String VIRTUAL_TABLES =
      "SELECT lower(name) FROM sqlite_schema WHERE type = 'table' AND rootpage = 0";

  private final SqliteWriter writer;
  private final VirtualTableWrites writes;

  /** The lower-case names of the FTS5 tables; null until they are read. */
  private List<String> tables;

  /** For each full-text table, the column that an INSERT names to change a setting. */
  private final Map<String, String> settingColumns = new HashMap<>();

  private boolean hasConfiguringTrigger;

  FullTextSettings(SqliteWriter writer) {
    this.writer = writer;
    this.writes = new VirtualTableWrites(writer);
  }

  void schemaMayHaveChanged() {
    tables = null;
    writes.schemaChanged();
  }

  /**
   * Makes all full-text tables load their settings if the statement may write a virtual table. Call
   * before each write; otherwise replicas could store different bytes.
   */
  void readBefore(String sql) throws SQLException {
    if (tables == null) {
      readSchema();
    }
    if (settingColumns.isEmpty() || !writes.mayBe(sql)) {
      return;
    }
    if (hasConfiguringTrigger || configures(sql)) {
      writer.noteReconfigured();
    }
    for (String table : tables) {
      search("SELECT rowid FROM " + SqlNames.quoted(table) + "('abc') LIMIT 1");
    }
  }

  private void readSchema() throws SQLException {
    List<String> found = query(VIRTUAL_TABLES + " AND sql LIKE '%fts5%'");
    settingColumns.clear();
    query(VIRTUAL_TABLES + " AND sql LIKE '%fts%'")
        .forEach(table -> settingColumns.put(table, found.contains(table) ? "rank" : table));
    hasConfiguringTrigger =
        !settingColumns.isEmpty()
            && query("SELECT sql FROM sqlite_schema WHERE type = 'trigger'").stream()
                .anyMatch(this::configures);
    tables = found;
  }

  /** Whether the SQL inserts into one of the {@link #settingColumns}. */
  private boolean configures(String sql) {
    boolean inTarget = false;
    String settingColumn = null;
    SqlTokens tokens = new SqlTokens(sql);
    for (SqlToken token = tokens.next(); token != null; token = tokens.next()) {
      if (token.isWord(sql, "INTO")) {
        inTarget = true;
        settingColumn = null;
      } else if (token.isWord(sql, "VALUES") || token.isWord(sql, "SELECT")) {
        inTarget = false;
      } else if (inTarget) {
        String name = SqlNames.lower(token.unquoted(sql));
        if (name.equals(settingColumn)) {
          return true;
        }
        settingColumn = settingColumn != null ? settingColumn : settingColumns.get(name);
      }
    }
    return false;
  }

  private List<String> query(String sql) throws SQLException {
    List<String> found = new ArrayList<>();
    try (Statement statement = writer.connection().createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        found.add(rows.getString(1));
      }
    }
    return found;
  }

  private void search(String search) throws SQLException {
    try {
      PreparedStatement statement = writer.prepare(search);
      try (ResultSet rows = statement.executeQuery()) {
        rows.next();
      }
    } catch (SQLException e) {
      // Ignore an SQL error from a broken table, because the client's own statement will report it.
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
    }
  }
}
