package dev.lockstep.sql.file;

import dev.lockstep.sql.standard.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * SQL that SQLite may evaluate to find a row's entry in an index: its keys, its WHERE clause, or a
 * virtual column of its table.
 *
 * @param condition the SQL condition for the rows on which it is evaluated
 */
record IndexedExpression(String index, String table, Words words, String condition) {
  private static final String ALL_ROWS = "1";
  private static final String INDEXES =
      "SELECT i.name, t.name, i.sql, t.sql FROM main.sqlite_schema AS i JOIN main.sqlite_schema AS"
          + " t ON t.name = i.tbl_name WHERE i.type = 'index' AND t.type = 'table' ORDER BY i.name";

  static List<IndexedExpression> readAll(Connection connection) throws SQLException {
    List<IndexedExpression> all = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(INDEXES)) {
      while (row.next()) {
        String index = row.getString(1);
        String table = row.getString(2);
        if (row.getString(3) != null) {
          all.addAll(ofDefinition(index, table, Words.of(row.getString(3))));
        }
        for (Words column : virtualColumns(Words.of(row.getString(4)))) {
          all.add(new IndexedExpression(index, table, column, ALL_ROWS));
        }
      }
    }
    return all;
  }

  private static List<IndexedExpression> ofDefinition(String index, String table, Words create) {
    int open = 0;
    while (open < create.size() && !create.isSymbol(open, '(')) {
      open++;
    }
    int close = create.close(open);
    String where =
        create.are(close + 1, "WHERE") ? create.text(close + 2, create.size()) : ALL_ROWS;
    return List.of(
        new IndexedExpression(index, table, Words.of(create.text(open + 1, close)), where),
        new IndexedExpression(index, table, Words.of(where), ALL_ROWS));
  }

  private static List<Words> virtualColumns(Words table) {
    List<Words> columns = new ArrayList<>();
    for (int i = 1; i < table.size(); i++) {
      if (table.are(i - 1, "AS")
          && table.isSymbol(i, '(')
          && !table.are(table.close(i) + 1, "STORED")) {
        columns.add(Words.of(table.text(i + 1, table.close(i))));
      }
    }
    return columns;
  }
}
