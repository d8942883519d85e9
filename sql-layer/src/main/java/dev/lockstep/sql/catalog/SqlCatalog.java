package dev.lockstep.sql.catalog;

import dev.lockstep.sql.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A lazily loaded cache of the tables and views in one version of a schema. Not thread-safe. */
public final class SqlCatalog {
  /** Values of the {@code hidden} column of pragma_table_xinfo. */
  private static final int HIDDEN = 1;

  private static final int GENERATED_VIRTUAL = 2;
  private static final int GENERATED_STORED = 3;

  private final Connection connection;
  private final Map<String, CatalogTable> tables = new HashMap<>();

  /** Creates a catalog. The connection's schema must not change while the catalog is in use. */
  public SqlCatalog(Connection connection) {
    this.connection = connection;
  }

  /** Returns the table or view with this name, ignoring case, or null if there is none. */
  public CatalogTable table(String name) throws SQLException {
    String key = SqlNames.lower(name);
    CatalogTable table = tables.get(key);
    if (table == null) {
      table = read(name);
      // Misses, such as names of common table expressions, are not cached: their number is
      // unbounded.
      if (table != null) {
        tables.put(key, table);
      }
    }
    return table;
  }

  private CatalogTable read(String name) throws SQLException {
    List<CatalogTable.Column> columns = new ArrayList<>();
    String rowid = rowid(name);
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT name, type, \"notnull\", hidden FROM pragma_table_xinfo(?) ORDER BY cid")) {
      statement.setString(1, name);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          boolean isRowid = SqlNames.same(row.getString(1), rowid);
          int hidden = row.getInt(4);
          columns.add(
              new CatalogTable.Column(
                  row.getString(1),
                  row.getString(2) == null ? "" : row.getString(2),
                  isRowid || row.getInt(3) != 0,
                  isRowid,
                  hidden == HIDDEN,
                  hidden == GENERATED_VIRTUAL || hidden == GENERATED_STORED));
        }
      }
    }
    if (columns.isEmpty()) {
      return null;
    }
    String[] declared = declared(name);
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT strict, type = 'virtual' FROM pragma_table_list(?) WHERE schema = 'main'")) {
      statement.setString(1, name);
      try (ResultSet row = statement.executeQuery()) {
        // pragma_table_list has no row for a table-valued function.
        boolean listed = row.next();
        return new CatalogTable(
            declared[0],
            columns,
            declared[1],
            listed && !row.getBoolean(2) ? declared[2] : null,
            listed && row.getBoolean(1),
            !listed || row.getBoolean(2));
      }
    }
  }

  /**
   * Returns three strings: the name as declared, the CREATE VIEW statement or null, and the CREATE
   * TABLE statement or null.
   */
  private String[] declared(String name) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT name, iif(type = 'view', sql, NULL), iif(type = 'table', sql, NULL) FROM"
                + " sqlite_schema WHERE name = ? COLLATE NOCASE AND type IN ('table', 'view')")) {
      statement.setString(1, name);
      try (ResultSet row = statement.executeQuery()) {
        return row.next()
            ? new String[] {row.getString(1), row.getString(2), row.getString(3)}
            : new String[] {name, null, null};
      }
    }
  }

  /**
   * Returns the name of the table's rowid alias (its INTEGER PRIMARY KEY), or null. Because of an
   * old SQLite bug, INTEGER PRIMARY KEY DESC is an ordinary indexed column and does not count.
   */
  private String rowid(String name) throws SQLException {
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT max(x.name) FROM pragma_table_list(?1) AS l, pragma_table_xinfo(?1) AS x"
                + " WHERE l.schema = 'main' AND l.type IN ('table', 'shadow') AND l.wr = 0"
                + " AND x.pk > 0"
                + " AND NOT EXISTS (SELECT 1 FROM pragma_index_list(?1) WHERE origin = 'pk')"
                + " HAVING count(*) = 1 AND max(x.type) = 'INTEGER' COLLATE NOCASE")) {
      statement.setString(1, name);
      try (ResultSet row = statement.executeQuery()) {
        return row.next() ? row.getString(1) : null;
      }
    }
  }
}
