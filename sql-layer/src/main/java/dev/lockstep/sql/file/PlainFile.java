package dev.lockstep.sql.file;

import dev.lockstep.sql.runtime.feed.ExportedFeeds;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns a copy of the database into a plain SQLite file by removing Lockstep's internal tables,
 * which hold clients' results and privileges. Other tools could not drop those tables, because
 * SQLite reserves their names.
 */
public final class PlainFile {
  private static final String REMOVED_PREFIX = "lockstep_removed_";
  private static final String OWN =
      "substr(tbl_name, 1, "
          + InternalTables.PREFIX.length()
          + ") = '"
          + InternalTables.PREFIX
          + "'";

  private PlainFile() {}

  /**
   * Converts a copy of the database to a plain SQLite file, in place. Nobody else may be using the
   * copy. Lockstep's tables are dropped and their data is overwritten; the other tables keep their
   * rowids. Afterwards the file needs no write-ahead log, and its indexes hold the values that
   * SQLite's built-in functions compute.
   */
  public static void make(Path file) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA foreign_keys = OFF");
      if (SqlMode.isStandard(connection)) {
        PlainFileMode.mark(connection);
      }
      ExportedFeeds.export(connection);
      // Overwrite freed pages, which would otherwise still hold the dropped tables' data.
      statement.execute("PRAGMA secure_delete = ON");
      statement.execute("PRAGMA journal_mode = DELETE");

      List<String> internal =
          names(
              statement,
              "SELECT " + renamed("name") + " FROM sqlite_schema WHERE type = 'table' AND " + OWN);
      rename(statement);
      for (String table : internal) {
        statement.execute("DROP TABLE " + SqlNames.quoted(table));
      }
      ComputedIndexes.rebuildWherePossible(connection);
    }
  }

  /** Renames the internal tables, because SQLite refuses to drop tables with reserved names. */
  private static void rename(Statement statement) throws SQLException {

    for (String statistics :
        names(
            statement,
            "SELECT name FROM sqlite_schema WHERE name LIKE 'sqlite^_stat_' ESCAPE '^'")) {
      statement.execute("DELETE FROM " + statistics + " WHERE " + OWN.replace("tbl_name", "tbl"));
    }
    statement.execute("PRAGMA writable_schema = ON");
    statement.execute(
        "UPDATE sqlite_schema SET name = "
            + renamed("name")
            + ", tbl_name = "
            + renamed("tbl_name")
            + ", sql = "
            + renamed("sql")
            + " WHERE "
            + OWN);
    // RESET also turns writable_schema off.
    statement.execute("PRAGMA writable_schema = RESET");
  }

  private static String renamed(String column) {
    return "replace(" + column + ", '" + InternalTables.PREFIX + "', '" + REMOVED_PREFIX + "')";
  }

  private static List<String> names(Statement statement, String sql) throws SQLException {
    List<String> names = new ArrayList<>();
    try (ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        names.add(rows.getString(1));
      }
    }
    return names;
  }
}
