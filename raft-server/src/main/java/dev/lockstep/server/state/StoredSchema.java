package dev.lockstep.server.state;

import dev.lockstep.server.command.Digest;
import dev.lockstep.sql.connection.SqliteWriter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;

/** Schema queries needed for applying commands. Confined to the thread that owns the connection. */
public final class StoredSchema {
  private final SqliteWriter writer;

  StoredSchema(SqliteWriter writer) {
    this.writer = writer;
  }

  /**
   * Returns the lower-case names of the tables that may have a deferred constraint. The check is
   * conservative: any occurrence of "deferr" in a table's SQL counts.
   */
  public Set<String> deferringTables() throws SQLException {
    try (Statement statement = writer.connection().createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT lower(tbl_name) FROM sqlite_schema WHERE sql LIKE '%deferr%'")) {
      Set<String> tables = new HashSet<>();
      while (rows.next()) {
        tables.add(rows.getString(1));
      }
      return tables;
    }
  }

  /**
   * Returns a nonzero hash of the SQL of all triggers and views. See {@code Command.triggerDigest}.
   */
  public int triggerDigest() throws SQLException {
    Digest digest = Digest.ZERO;
    try (Statement statement = writer.connection().createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT sql FROM sqlite_schema WHERE type IN ('trigger', 'view') ORDER BY type,"
                    + " name")) {
      while (rows.next()) {
        byte[] sql = rows.getBytes(1);
        digest = digest.next(0, sql, sql.length);
      }
    }
    return (int) digest.low() | 1;
  }

  /**
   * Returns whether the schema has a full-text search table. Such tables flush their writes at
   * commit time.
   */
  public boolean hasFullTextTables() throws SQLException {
    return schemaHas("type = 'table' AND rootpage = 0 AND sql LIKE '%fts%'");
  }

  /**
   * Returns whether a trigger, view or column default may call a session-dependent function such as
   * {@code last_insert_rowid()}. A name such as {@code order_changes} does not count.
   */
  boolean usesSession() throws SQLException {
    return schemaHas(
        "(lower(sql) GLOB '*[^a-z_]changes[^a-z_]*' OR sql LIKE '%total_changes%'"
            + " OR sql LIKE '%last_insert_rowid%') AND name NOT GLOB 'sqlite_lockstep_*'");
  }

  /**
   * Returns the name of a table whose foreign key refers to a shadow table, or null if there is
   * none. Shadow tables store the data of virtual tables such as FTS5.
   *
   * <p>Such a foreign key makes FTS5 report corruption or overflow the stack during a write or
   * commit. With the key, FTS5's own statements need a savepoint, and each savepoint makes FTS5
   * write again.
   */
  String referringToShadowTable() throws SQLException {
    if (!schemaHas("type = 'table' AND rootpage = 0") || !schemaHas("sql LIKE '%references%'")) {
      return null;
    }
    try (Statement statement = writer.connection().createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT t.name FROM main.sqlite_schema AS t,"
                    + " pragma_foreign_key_list(t.name, 'main') AS f WHERE t.type = 'table'"
                    + " AND f.\"table\" COLLATE NOCASE IN (SELECT name FROM pragma_table_list"
                    + " WHERE schema = 'main' AND type = 'shadow') LIMIT 1")) {
      return row.next() ? row.getString(1) : null;
    }
  }

  /** Whether an AUTOINCREMENT table has given out the greatest rowid there is. */
  public boolean isSequenceUsedUp() throws SQLException {
    try (Statement statement = writer.connection().createStatement()) {
      try (ResultSet table =
          statement.executeQuery("SELECT 1 FROM sqlite_schema WHERE name = 'sqlite_sequence'")) {
        if (!table.next()) {
          return false;
        }
      }
      try (ResultSet row =
          statement.executeQuery(
              "SELECT 1 FROM sqlite_sequence WHERE CAST(seq AS INTEGER) = " + Long.MAX_VALUE)) {
        return row.next();
      }
    }
  }

  private boolean schemaHas(String condition) throws SQLException {
    try (Statement statement = writer.connection().createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT EXISTS (SELECT 1 FROM sqlite_schema WHERE " + condition + ")")) {
      return row.next() && row.getInt(1) > 0;
    }
  }
}
