package dev.lockstep.sql.runtime.stored;

import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The internal table that maps the stored form of a definition to the text that the user wrote.
 * Because the stored form is the key, a text cannot become stale: if an object changes without a
 * new text, it has none.
 *
 * <p>The leader adds the updates of this table to the log entry of the DDL. Replicas recognise them
 * by their beginnings, which are therefore part of the log format.
 */
public final class WrittenTexts {

  public static final String TABLE = "sqlite_lockstep_written";

  public static final String CREATE_TABLE =
      "CREATE TABLE IF NOT EXISTS "
          + TABLE
          + "(stored TEXT PRIMARY KEY, written TEXT NOT NULL) WITHOUT ROWID";

  /** The update that deletes the texts of changed and dropped objects. */
  public static final String PRUNE =
      "DELETE FROM "
          + TABLE
          + " WHERE stored NOT IN (SELECT sql FROM sqlite_schema WHERE sql NOT NULL)";

  private static final String STORE = "INSERT OR REPLACE INTO " + TABLE + " VALUES ";

  /** The length of both forms together that is certain to fit into one statement of the log. */
  private static final int CHARACTERS_MAX = 300_000;

  private WrittenTexts() {}

  /** Whether a definition is short enough for its text to be kept. */
  public static boolean fits(String stored, String written) {
    return stored.length() + written.length() <= CHARACTERS_MAX;
  }

  /** Returns the update that records a text. */
  public static String store(String stored, String written) {
    return STORE + "(" + Words.string(stored) + ", " + Words.string(written) + ")";
  }

  public static boolean isUpdate(String sql) {
    return sql.startsWith(STORE) || sql.equals(PRUNE);
  }

  /** Runs an update. The first one creates the table. */
  public static void update(InternalTables.Writer writer, String sql) throws SQLException {
    writer.createInternalTable(CREATE_TABLE);
    try (Statement statement = writer.connection().createStatement()) {
      statement.execute(sql);
    }
  }

  public static boolean hasTable(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet columns = statement.executeQuery("PRAGMA main.table_info(" + TABLE + ")")) {
      return columns.next();
    }
  }
}
