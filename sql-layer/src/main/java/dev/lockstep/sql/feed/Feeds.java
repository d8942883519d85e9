package dev.lockstep.sql.feed;

import dev.lockstep.sql.standard.SequenceUpdate;
import dev.lockstep.sql.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Finds the feeds of a database, and the tables that feeds can cover. */
public final class Feeds {
  private Feeds() {}

  /** Returns all feeds in the order of their names. Scans the schema. */
  public static List<Feed> read(Connection connection) throws SQLException {
    String views =
        "SELECT sql FROM main.sqlite_schema WHERE type = 'view' AND instr(sql, ?) ORDER BY name";
    return texts(connection, views, Feed.STORAGE_PREFIX).stream()
        .filter(Feed::isView)
        .map(Feed::ofView)
        .toList();
  }

  /** Returns the feed with this name, or null. */
  public static Feed find(Connection connection, String name) throws SQLException {
    return read(connection).stream()
        .filter(feed -> SqlNames.same(feed.name(), name))
        .findFirst()
        .orElse(null);
  }

  /** Returns the names of the existing tables that a feed covers, as a JSON array. */
  public static String tablesAsJson(Connection connection, Feed feed) throws SQLException {
    return RowJson.array(ordinaryTables(connection).stream().filter(feed::covers).toList());
  }

  /**
   * Returns the tables that a feed can cover: no sequences, virtual tables, shadow tables or
   * internal tables.
   */
  static List<String> ordinaryTables(Connection connection) throws SQLException {
    return texts(
        connection,
        "SELECT name FROM main.sqlite_schema WHERE type = 'table' AND rootpage > 0"
            + " AND name NOT GLOB 'sqlite_*' AND NOT ("
            + SequenceUpdate.IS_SEQUENCE
            // Listing the shadow tables compiles all views, so list them only if there can be any.
            + ") AND iif(EXISTS (SELECT 1 FROM main.sqlite_schema WHERE type = 'table'"
            + " AND rootpage = 0), name NOT IN (SELECT name FROM temp.pragma_table_list"
            + " WHERE schema = 'main' AND type = 'shadow'), 1) ORDER BY name");
  }

  /** Returns the first column of a query's rows. */
  static List<String> texts(Connection connection, String sql, String... parameters)
      throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        query.setString(i + 1, parameters[i]);
      }
      List<String> texts = new ArrayList<>();
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          texts.add(rows.getString(1));
        }
      }
      return texts;
    }
  }

  static void execute(Connection connection, String sql) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.execute();
    }
  }
}
