package dev.lockstep.sql.file;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * SQL that SQLite may evaluate to find a row's entry in an index: its keys, its WHERE clause, or a
 * virtual column that these use.
 *
 * @param condition the SQL condition for the rows on which it is evaluated
 */
record IndexedExpression(String index, String table, Words words, String condition) {
  private static final String ALL_ROWS = "1";
  private static final String INDEXES =
      "SELECT i.name, t.name, i.sql, t.sql, (SELECT group_concat(quote(name)) FROM"
          + " temp.pragma_index_info(i.name, 'main')) FROM main.sqlite_schema AS i JOIN"
          + " main.sqlite_schema AS t ON t.name = i.tbl_name WHERE i.type = 'index' AND t.type ="
          + " 'table' ORDER BY i.name";

  static List<IndexedExpression> readAll(Connection connection) throws SQLException {
    List<IndexedExpression> all = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(INDEXES)) {
      while (row.next()) {
        String index = row.getString(1);
        String table = row.getString(2);
        // The index of a UNIQUE constraint has no SQL, only columns.
        String definition =
            Objects.requireNonNullElse(row.getString(3), "(" + row.getString(5) + ")");
        Map<String, Words> columns = virtualColumns(Words.of(row.getString(4)));
        for (IndexedExpression part : ofDefinition(index, table, Words.of(definition))) {
          part.addWithColumns(new HashMap<>(columns), all);
        }
      }
    }
    return all;
  }

  private void addWithColumns(Map<String, Words> unused, List<IndexedExpression> all) {
    all.add(this);
    for (int i = 0; i < words.size(); i++) {
      boolean isCall = words.isSymbol(i + 1, '(');
      Words column = isCall ? null : unused.remove(SqlNames.lower(words.unquoted(i)));
      if (column != null) {
        new IndexedExpression(index, table, column, condition).addWithColumns(unused, all);
      }
    }
  }

  private static List<IndexedExpression> ofDefinition(String index, String table, Words create) {
    int open = firstParenthesis(create);
    int close = create.close(open);
    String where =
        create.are(close + 1, "WHERE") ? create.text(close + 2, create.size()) : ALL_ROWS;
    return List.of(
        new IndexedExpression(index, table, Words.of(create.text(open + 1, close)), where),
        new IndexedExpression(index, table, Words.of(where), ALL_ROWS));
  }

  /** Returns the expressions of a table's virtual columns, by lower-case name. */
  private static Map<String, Words> virtualColumns(Words table) {
    Map<String, Words> columns = new HashMap<>();
    int open = firstParenthesis(table);
    for (Words.Range column : table.items(open + 1, table.close(open))) {
      for (int i = column.begin(); i < column.end(); i++) {
        if (table.are(i - 1, "AS")
            && table.isSymbol(i, '(')
            && !table.are(table.close(i) + 1, "STORED")) {
          columns.put(
              SqlNames.lower(table.unquoted(column.begin())),
              Words.of(table.text(i + 1, table.close(i))));
        }
      }
    }
    return columns;
  }

  private static int firstParenthesis(Words create) {
    return IntStream.range(0, create.size())
        .filter(i -> create.isSymbol(i, '('))
        .findFirst()
        .orElseThrow();
  }
}
