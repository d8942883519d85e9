package dev.lockstep.server.execute;

import dev.lockstep.sql.connection.SqliteWriter;
import dev.lockstep.sql.error.SqlErrors;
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
 */
final class FullTextSettings {
  private final SqliteWriter writer;
  private final VirtualTableWrites writes;

  /**
   * One dummy search query per FTS5 table, which makes the table load its settings; null until
   * computed.
   */
  private List<String> searches;

  FullTextSettings(SqliteWriter writer) {
    this.writer = writer;
    this.writes = new VirtualTableWrites(writer);
  }

  void schemaMayHaveChanged() {
    searches = null;
    writes.schemaChanged();
  }

  /**
   * Makes all full-text tables load their settings if the statement may write a virtual table. Call
   * before each write; otherwise replicas could store different bytes.
   */
  void readBefore(String sql) throws SQLException {
    if (searches == null) {
      searches = searches();
    }
    if (searches.isEmpty() || !writes.mayBe(sql)) {
      return;
    }
    for (String search : searches) {
      search(search);
    }
  }

  private List<String> searches() throws SQLException {
    List<String> found = new ArrayList<>();
    try (Statement statement = writer.connection().createStatement();
        ResultSet tables =
            statement.executeQuery(
                "SELECT name FROM sqlite_schema"
                    + " WHERE type = 'table' AND rootpage = 0 AND sql LIKE '%fts5%'")) {
      while (tables.next()) {
        String name = tables.getString(1).replace("\"", "\"\"");
        found.add("SELECT rowid FROM \"" + name + "\"('abc') LIMIT 1");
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
