package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A table whose changes are recorded in at least one change feed. Holds the schema details from
 * which the table's capture triggers and the feeds' {@code schema} events are generated.
 *
 * @param sql the CREATE TABLE statement
 * @param indexes the CREATE INDEX statements, ordered by name
 * @param rootPage the table's root page in the database file. It differs between nodes, so use it
 *     only to detect that the table was rebuilt
 * @param cascadesUpdates whether a foreign key to this table has an ON UPDATE action
 * @param cascadesDeletes whether a foreign key to this table has an ON DELETE action
 */
record CapturedTable(
    String name,
    String sql,
    List<String> indexes,
    long rootPage,
    boolean cascadesUpdates,
    boolean cascadesDeletes,
    List<Feed> feeds) {

  /**
   * A column of the table.
   *
   * @param key the 1-based place in the primary key, or 0
   * @param defaultSql the default, or null
   */
  record Field(
      String name, String type, int key, boolean notNull, boolean generated, String defaultSql) {}

  /** Returns the tables whose changes the given feeds record, keyed by table name. */
  static Map<String, CapturedTable> read(Connection connection, List<Feed> feeds)
      throws SQLException {
    Map<String, CapturedTable> tables = new TreeMap<>();
    if (feeds.isEmpty()) {
      return tables;
    }
    Set<String> ordinary = new HashSet<>(Feeds.ordinaryTables(connection));
    Set<String> updateParents = parentsWithAction(connection, "on_update");
    Set<String> deleteParents = parentsWithAction(connection, "on_delete");
    Map<String, List<String>> indexes = new HashMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT type, tbl_name, sql, rootpage FROM main.sqlite_schema"
                    + " WHERE rootpage > 0 AND sql IS NOT NULL ORDER BY type, name")) {
      while (row.next()) {
        String name = row.getString(2);
        String lower = SqlNames.lower(name);
        List<Feed> covering = feeds.stream().filter(feed -> feed.covers(name)).toList();
        if (row.getString(1).equals("index")) {
          indexes.computeIfAbsent(lower, any -> new ArrayList<>()).add(row.getString(3));
        } else if (ordinary.contains(name) && !covering.isEmpty()) {
          tables.put(
              name,
              new CapturedTable(
                  name,
                  row.getString(3),
                  indexes.getOrDefault(lower, List.of()),
                  row.getLong(4),
                  updateParents.contains(lower),
                  deleteParents.contains(lower),
                  covering));
        }
      }
    }
    return tables;
  }

  private static Set<String> parentsWithAction(Connection connection, String event)
      throws SQLException {
    return Set.copyOf(
        Feeds.texts(
            connection,
            "SELECT lower(f.\"table\") FROM main.sqlite_schema AS t,"
                + " temp.pragma_foreign_key_list(t.name, 'main') AS f WHERE t.type = 'table'"
                + " AND t.rootpage > 0 AND t.sql LIKE '%references%' AND f."
                + event
                + " NOT IN ('NO ACTION', 'RESTRICT')"));
  }

  /** Returns this table under the name that a rebuild has given to it, or null if it is gone. */
  CapturedTable setAside(Connection connection) throws SQLException {
    List<String> names =
        Feeds.texts(
            connection,
            "SELECT name FROM main.sqlite_schema WHERE type = 'table' AND rootpage = " + rootPage);
    return names.isEmpty()
        ? null
        : new CapturedTable(names.get(0), sql, List.of(), rootPage, false, false, List.of());
  }

  boolean isIn(Feed feed) {
    return feeds.stream().anyMatch(each -> each.name().equals(feed.name()));
  }

  boolean isDefinedLike(CapturedTable other) {
    return sql.equals(other.sql) && indexes.equals(other.indexes);
  }

  List<Field> columns(Connection connection) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(
            "SELECT name, type, pk, \"notnull\", hidden, dflt_value FROM temp.pragma_table_xinfo(?,"
                + " 'main')")) {
      query.setString(1, name);
      List<Field> columns = new ArrayList<>();
      try (ResultSet row = query.executeQuery()) {
        while (row.next()) {
          columns.add(
              new Field(
                  row.getString(1),
                  row.getString(2),
                  row.getInt(3),
                  row.getBoolean(4),
                  row.getBoolean(5),
                  row.getString(6)));
        }
      }
      return columns;
    }
  }

  /**
   * Returns the quoted names of the primary key's columns in key order, or an empty list if the
   * table has no primary key.
   */
  static List<String> primaryKey(List<Field> columns) {
    return columns.stream()
        .filter(column -> column.key() > 0)
        .sorted(Comparator.comparingInt(Field::key))
        .map(column -> SqlNames.quoted(column.name()))
        .toList();
  }

  /**
   * Returns the columns that identify a row. This is normally the rowid. The primary key is used
   * instead if the table is WITHOUT ROWID, or if real columns hide all three names of the rowid.
   */
  List<String> locator(Connection connection, List<Field> columns) throws SQLException {
    // Test whether the table has a rowid: given a table name, pragma_index_info returns rows only
    // for a WITHOUT ROWID table.
    if (Feeds.texts(connection, "SELECT 1 FROM temp.pragma_index_info(?)", name).isEmpty()) {
      for (String rowid : List.of("rowid", "_rowid_", "oid")) {
        if (columns.stream().noneMatch(column -> SqlNames.same(column.name(), rowid))) {
          return List.of(rowid);
        }
      }
    }
    return primaryKey(columns);
  }
}
