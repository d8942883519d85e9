package dev.lockstep.replica;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.connection.Stepping;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/**
 * Finds the rows of tables without a primary key by the hash of their values. An index on all
 * columns would do that too, but would give queries other plans than on a node.
 */
record RowHashes(SqliteWriter writer, String table) {
  private static final String HASHES = "sqlite_lockstep_row_hash";

  static void createTable(SqliteWriter writer) throws SQLException {
    writer.createInternalTable(
        "CREATE TABLE IF NOT EXISTS "
            + HASHES
            + " (name, hash, id, PRIMARY KEY (name, hash, id)) WITHOUT ROWID");
  }

  void add(Object[] row, long rowid) throws SQLException {
    Stepping.start(
        writer.prepare("INSERT INTO " + HASHES + " VALUES (?, ?, ?)"),
        table,
        StoredRows.hash(row),
        rowid);
  }

  void remove(Object[] row, long rowid) throws SQLException {
    Stepping.start(
        writer.prepare("DELETE FROM " + HASHES + " WHERE name = ? AND hash = ? AND id = ?"),
        table,
        StoredRows.hash(row),
        rowid);
  }

  /** Returns the next greater rowid of a row with the same hash, or 0. */
  long next(Object[] row, long after) throws SQLException {
    PreparedStatement query =
        writer.prepare(
            "SELECT id FROM " + HASHES + " WHERE name = ? AND hash = ? AND id > ? ORDER BY id");
    try {
      return Stepping.start(query, table, StoredRows.hash(row), after)
          ? (Long) Stepping.value(query, 0)
          : 0;
    } finally {
      Stepping.reset(query);
    }
  }
}
