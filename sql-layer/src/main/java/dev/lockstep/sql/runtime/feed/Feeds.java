package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.TemporaryObjects;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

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
    return RowJson.array(tablesOf(connection, feed));
  }

  /** Returns the names of the existing tables that a feed covers. */
  public static List<String> tablesOf(Connection connection, Feed feed) throws SQLException {
    return ordinaryTables(connection).stream().filter(feed::covers).toList();
  }

  /**
   * Returns the tables that a feed can cover: no sequences, temporary or virtual tables, shadow
   * tables or internal tables.
   */
  static List<String> ordinaryTables(Connection connection) throws SQLException {
    Set<String> shadows = shadowNames(connection);
    String sql =
        "SELECT name FROM main.sqlite_schema WHERE type = 'table' AND rootpage > 0"
            + " AND name NOT GLOB 'sqlite_*' AND NOT ("
            + SequenceUpdate.IS_SEQUENCE
            + ") AND NOT "
            + TemporaryObjects.IS_TEMPORARY
            + " ORDER BY name";
    return texts(connection, sql).stream()
        .filter(name -> !shadows.contains(SqlNames.lower(name)))
        .toList();
  }

  /**
   * Returns the lower-case names of the shadow tables in which virtual tables store their data,
   * such as {@code docs_idx} for the FTS5 table {@code docs}. SQLite's own list is not used,
   * because it depends on when a connection loaded the schema and so could differ between replicas.
   */
  private static Set<String> shadowNames(Connection connection) throws SQLException {
    Set<String> names = new HashSet<>();
    String sql = "SELECT sql FROM main.sqlite_schema WHERE type = 'table' AND rootpage = 0";
    for (String definition : texts(connection, sql)) {
      // SQLite normalizes the stored SQL to "CREATE VIRTUAL TABLE name USING module", so token 3 is
      // the name and token 5 is the module.
      StatementShape shape = StatementShape.of(SqlNames.lower(definition));
      List<String> endings =
          switch (shape.text(5)) {
            case "fts5" -> List.of("config", "content", "data", "docsize", "idx");
            case "fts3", "fts4" -> List.of("content", "docsize", "segdir", "segments", "stat");
            case "rtree", "rtree_i32" -> List.of("node", "parent", "rowid");
            default -> List.of();
          };
      endings.forEach(ending -> names.add(shape.text(3) + "_" + ending));
    }
    return names;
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
