package dev.lockstep.sql.runtime.stored;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Temporary tables and views, as replicas know them. Each is an ordinary object with a
 * <em>marker</em>: a view whose reserved name contains the object's. Replicas drop both before they
 * commit. As part of the schema, a marker follows savepoints and outlasts a rebuild of its table.
 */
public final class TemporaryObjects {
  /** Clients cannot define such a name. SQLite would not drop one that began with its prefix. */
  private static final String MARKER = "temporary_" + InternalTables.PREFIX;

  private static final String MARKERS =
      " FROM main.sqlite_schema WHERE type = 'view' AND name GLOB '" + MARKER + "*'";

  private static final String NAMES =
      "SELECT substr(name, " + (MARKER.length() + 1) + ")" + MARKERS;

  /** Matches the rows of {@code sqlite_schema} that belong to a temporary table or view. */
  public static final String IS_TEMPORARY = "(lower(tbl_name) IN (" + NAMES + "))";

  private TemporaryObjects() {}

  /** Returns the quoted name of an object's marker. */
  public static String markerOf(String name) {
    return '"' + MARKER + SqlNames.lower(name).replace("\"", "\"\"") + '"';
  }

  public static boolean isMarker(String name) {
    return name.startsWith(MARKER);
  }

  /** Returns the lower-case name of the object that a marker stands for. */
  public static String markedBy(String marker) {
    return marker.substring(MARKER.length());
  }

  public static boolean createsMarker(String sql) {
    return sql.startsWith("CREATE VIEW \"" + MARKER);
  }

  /** Drops all temporary objects and their markers. The commit must follow. */
  public static void dropAll(InternalTables.Writer writer) throws SQLException {
    // Triggers go first, so that no cascade of a drop fires them.
    List<String> drops =
        texts(
            writer.connection(),
            "SELECT printf('DROP %s main.\"%w\"', type, name) FROM main.sqlite_schema"
                + (" WHERE type <> 'index' AND (" + IS_TEMPORARY)
                + (" OR name IN (SELECT name" + MARKERS + "))")
                + " ORDER BY type <> 'trigger', rowid DESC");
    try (Statement statement = writer.connection().createStatement()) {
      // Temporary tables may refer to each other in any order.
      statement.execute("PRAGMA defer_foreign_keys = ON");
    }
    for (String drop : drops) {
      writer.execute(drop);
    }
    if (WrittenTexts.hasTable(writer.connection())) {
      WrittenTexts.update(writer, WrittenTexts.PRUNE);
    }
    if (ObjectTable.exists(writer.connection())) {
      ObjectTable.update(writer.connection(), ObjectTable.PRUNE);
    }
  }

  private static List<String> texts(Connection connection, String query) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      while (row.next()) {
        texts.add(row.getString(1));
      }
    }
    return texts;
  }
}
