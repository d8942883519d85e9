package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Recognizes SQLite's integrity checks, and keeps them from reporting damage that is not there. */
final class IntegrityChecks {
  private static final String INTEGRITY = "integrity_check";
  private static final String QUICK = "quick_check";
  private static final String FULL_TEXT_TABLES =
      "SELECT name FROM main.sqlite_schema WHERE type = 'table' AND rootpage = 0"
          + " AND sql LIKE '%fts5%'";

  private IntegrityChecks() {}

  static boolean mayBeIn(String query) {
    for (int at = query.indexOf('_'); at >= 0; at = query.indexOf('_', at + 1)) {
      if (query.regionMatches(true, at - "integrity".length(), INTEGRITY, 0, INTEGRITY.length())
          || query.regionMatches(true, at - "quick".length(), QUICK, 0, QUICK.length())) {
        return true;
      }
    }
    return false;
  }

  /** Makes FTS5 notice other connections' writes. It does that for a query, but not for a check. */
  static void refreshFullTextTables(Connection connection) throws SQLException {
    try (Statement listing = connection.createStatement();
        ResultSet table = listing.executeQuery(FULL_TEXT_TABLES)) {
      while (table.next()) {
        try (Statement query = connection.createStatement()) {
          query.execute("SELECT 1 FROM main." + SqlNames.quoted(table.getString(1)) + " LIMIT 1");
        } catch (SQLException e) {
          if (!SqlErrors.classify(e).isStatementError()) {
            throw e;
          }
        }
      }
    }
  }
}
