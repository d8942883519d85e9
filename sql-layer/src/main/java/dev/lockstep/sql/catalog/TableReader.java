package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Asks SQLite for the columns and properties of one table or view. */
final class TableReader {
  /** Values of the {@code hidden} column of pragma_table_xinfo. */
  private static final int HIDDEN = 1;

  private static final int GENERATED_VIRTUAL = 2;
  private static final int GENERATED_STORED = 3;

  private final Connection connection;

  TableReader(Connection connection) {
    this.connection = connection;
  }

  /** Returns null if there is no table or view of this name. */
  CatalogTable read(String name) throws SQLException {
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
                  asExpression(row.getString(6))));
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

  /** Quotes a default that is a name, because SQLite takes it for a text. */
  private static String asExpression(String declared) {
    Words words = Words.of(declared == null ? "" : declared);
    boolean isName =
        words.size() == 1
            && words.tokens().get(0).isName()
            && !words.isOneOf(
                0, "NULL", "TRUE", "FALSE", "CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME");
    return isName ? Words.string(words.unquoted(0)) : declared;
  }
}
