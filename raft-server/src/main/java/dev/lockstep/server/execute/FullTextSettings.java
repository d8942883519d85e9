package dev.lockstep.server.execute;

import dev.lockstep.sql.connection.SqliteWriter;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes SQLite's full-text module FTS5 load its tables' settings before a write, so that all nodes
 * store the same bytes.
 *
 * <p>The FTS5 commands {@code rebuild} and {@code delete-all} write the version number of the
 * loaded settings to the database. That number is 0 until the connection's first search. A freshly
 * restarted node would thus store a different number than the other nodes.
 *
 * <p>FTS5 also keeps some settings in memory after a rollback, such as {@code secure-delete}. So a
 * write that may change one makes the connection reload its tables afterwards.
 */
final class FullTextSettings {
  private final SqliteWriter writer;
  private final VirtualTableWrites writes;

  /** The lower-case names of the FTS5 tables; null until they are read. */
  private List<String> tables;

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
    if (tables.isEmpty() || !writes.mayBe(sql)) {
      return;
    }
    if (hasConfiguringTrigger || configures(sql, tables)) {
      writer.noteReconfigured();
    }
    for (String table : tables) {
      search("SELECT rowid FROM " + SqlNames.quoted(table) + "('abc') LIMIT 1");
    }
  }

  private void readSchema() throws SQLException {
    List<String> found =
        query(
            "SELECT lower(name) FROM sqlite_schema"
                + " WHERE type = 'table' AND rootpage = 0 AND sql LIKE '%fts5%'");
    hasConfiguringTrigger =
        !found.isEmpty()
            && query("SELECT sql FROM sqlite_schema WHERE type = 'trigger'").stream()
                .anyMatch(trigger -> configures(trigger, found));
    tables = found;
  }

  /** Whether the SQL inserts into a table's column {@code rank}, which takes a setting's value. */
  private static boolean configures(String sql, List<String> tables) {
    if (!SqlNames.lower(sql).contains("rank")) {
      return false;
    }
    boolean inTarget = false;
    boolean namesTable = false;
    for (SqlToken token : SqlTokens.of(sql)) {
      String name = SqlNames.lower(token.unquoted(sql));
      if (token.isWord(sql, "INTO")) {
        inTarget = true;
        namesTable = false;
      } else if (token.isWord(sql, "VALUES") || token.isWord(sql, "SELECT")) {
        inTarget = false;
      } else if (inTarget && namesTable && name.equals("rank")) {
        return true;
      }
      namesTable |= tables.contains(name);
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
