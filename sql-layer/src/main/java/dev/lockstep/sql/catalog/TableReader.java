package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks SQLite for what no definition tells: the columns of a view, a virtual table or a function.
 * In SQLite's mode, it also reads ordinary tables, so that queries need no parser.
 */
final class TableReader {
  /** Values of the {@code hidden} column of pragma_table_xinfo. */
  private static final int HIDDEN = 1;

  private static final int GENERATED_VIRTUAL = 2;
  private static final int GENERATED_STORED = 3;

  private final Connection connection;

  TableReader(Connection connection) {
    this.connection = connection;
  }

  /** Returns null if SQLite finds nothing of this name. The definition may be null. */
  CatalogTable read(String name, StoredDefinition stored) throws SQLException {
    List<CatalogTable.Column> columns = new ArrayList<>();
    String rowid = rowid(name);
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT name, type, \"notnull\", hidden, pk, dflt_value"
                + " FROM pragma_table_xinfo(?) ORDER BY cid")) {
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
                  hidden == GENERATED_VIRTUAL || hidden == GENERATED_STORED,
                  row.getInt(5),
                  CatalogTable.Column.asExpression(row.getString(6))));
        }
      }
    }
    if (columns.isEmpty()) {
      return null;
    }
    String type = stored == null ? "" : stored.type();
    try (PreparedStatement statement =
        connection.prepareStatement(
            "SELECT strict, type = 'virtual', wr FROM pragma_table_list(?) WHERE schema ="
                + " 'main'")) {
      statement.setString(1, name);
      try (ResultSet row = statement.executeQuery()) {
        // pragma_table_list has no row for a table-valued function.
        boolean listed = row.next();
        return new CatalogTable(
            stored == null ? name : stored.name(),
            columns,
            type.equals("view") ? stored.sql() : null,
            listed && type.equals("table") && !row.getBoolean(2) ? stored.sql() : null,
            null,
            listed && row.getBoolean(1),
            listed && row.getBoolean(3),
            !listed || row.getBoolean(2));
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
