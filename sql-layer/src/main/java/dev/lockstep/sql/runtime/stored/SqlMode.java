package dev.lockstep.sql.runtime.stored;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Records whether a database is in the standard mode, through the existence of an internal table.
 * As part of the schema, the mode is replicated, transactional and included in every copy, and a
 * mode change invalidates all schema caches.
 */
public final class SqlMode {

  public static final String SWITCH = "ALTER DATABASE SET sql_mode = standard";

  /**
   * The name of the view that marks an exported SQLite file, or its dump, as being in the standard
   * mode. Such files lack the internal table that normally records the mode.
   */
  public static final String MARKER_VIEW = "lockstep_standard_mode";

  /**
   * The name of the internal table that marks the SQL mode. A database is in the standard mode if
   * this table exists.
   */
  public static final String TABLE = "sqlite_lockstep_mode";

  /**
   * The statements that create the internal table whose existence marks a database as being in the
   * standard SQL mode. The table is normally empty. While a database is being switched to that
   * mode, the table collects messages about invalid values.
   */
  public static final List<String> CREATION =
      List.of(
          "PRAGMA writable_schema = ON",
          "CREATE TABLE " + TABLE + " (problem)",
          "PRAGMA writable_schema = OFF");

  /** Matches the table that FTS3 creates at its first merge command, without any DDL. */
  private static final String IS_FTS_STATISTICS =
      "sql GLOB 'CREATE TABLE ''*_stat''(id INTEGER PRIMARY KEY, value BLOB)'";

  private SqlMode() {}

  /**
   * Marks a database as being in the standard mode, without converting its tables. Use when the
   * tables are copied from a database that is already in that mode.
   */
  public static void markStandard(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : CREATION) {
        statement.execute(sql);
      }
    }
  }

  public static boolean isStandard(Connection connection) throws SQLException {
    return exists(connection, TABLE);
  }

  /**
   * Whether the file has the view that marks it as an export of a database in the standard mode.
   */
  public static boolean hasMarkerView(Connection connection) throws SQLException {
    return exists(connection, MARKER_VIEW);
  }

  private static boolean exists(Connection connection, String table) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet columns =
            statement.executeQuery("SELECT 1 FROM temp.pragma_table_info('" + table + "')")) {
      return columns.next();
    }
  }

  /**
   * Returns a checksum of the schema's CREATE statements; it is never 0. A rewritten statement
   * carries this checksum in its log entry, so that it does not run if the schema has changed. For
   * example, SQL generated for a {@code DECIMAL(10,2)} column would be wrong for {@code
   * DECIMAL(10,4)}.
   *
   * <p>Indexes count only outside the standard SQL mode, because the switch to it rewrites them.
   */
  public static int schemaDigest(Connection connection) throws SQLException {
    return digest(connection, /* withIndexes= */ !isStandard(connection));
  }

  /**
   * Like {@link #schemaDigest}, but always covers the indexes. It guards a statement whose
   * translation holds rows of {@code information_schema} or {@code pg_catalog}.
   */
  public static int catalogDigest(Connection connection) throws SQLException {
    // A schema without indexes must not have two equal digests, or a new index would go unnoticed.
    int digest = ~digest(connection, /* withIndexes= */ true);
    return digest == 0 ? 1 : digest;
  }

  private static int digest(Connection connection, boolean withIndexes) throws SQLException {
    CRC32C checksum = new CRC32C();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT sql FROM sqlite_schema WHERE (name NOT GLOB 'sqlite_*' OR name = '"
                    + TABLE
                    + "') AND NOT "
                    + IS_FTS_STATISTICS
                    + (withIndexes ? "" : " AND type <> 'index'")
                    + " ORDER BY type, name")) {
      while (rows.next()) {
        checksum.update(rows.getBytes(1));
      }
    }
    int digest = (int) checksum.getValue();
    return digest == 0 ? 1 : digest;
  }
}
