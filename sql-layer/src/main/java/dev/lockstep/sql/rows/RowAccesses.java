package dev.lockstep.sql.rows;

import dev.lockstep.sql.function.NextValueFunction;
import dev.lockstep.sql.rows.InsertText.Value;
import dev.lockstep.sql.rows.Schema.Row;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives a statement's {@link RowAccess} (its use of generated keys and sequences) from its SQL
 * and from its table's schema.
 */
public final class RowAccesses {
  /** The maximum length of a statement that is analysed. */
  public static final int CHARACTERS_MAX = 8_192;

  private static final String DEFINITION_WITHOUT_TRIGGERS =
      "SELECT sql FROM sqlite_schema WHERE type = 'table' AND rootpage > 0 AND lower(name) = ?1"
          + " AND NOT EXISTS"
          + " (SELECT 1 FROM sqlite_schema WHERE type = 'trigger' AND lower(tbl_name) = ?1)";

  private RowAccesses() {}

  /** Analyses a single statement that is known to compile. */
  public static RowAccess of(String sql, Schema schema) throws SQLException {
    InsertText insert = InsertText.of(sql);
    List<Row> found =
        insert == null ? List.of() : schema.query(DEFINITION_WITHOUT_TRIGGERS, insert.table);
    // Give up if the table has a trigger or an ON CONFLICT clause, because the INSERT then has
    // effects that its SQL does not show.
    if (found.isEmpty()
        || insert.table.startsWith("sqlite_")
        || hasWord(found.get(0).text(0), "CONFLICT")) {
      return RowAccess.UNKNOWN;
    }
    Table table = schema.table(insert.table);
    List<Row> columns =
        schema.query("SELECT name, ifnull(dflt_value, '') FROM pragma_table_info(?)", table.name);
    List<String> given =
        insert.columns == null ? columns.stream().map(row -> row.text(0)).toList() : insert.columns;
    boolean autoincrement = hasWord(found.get(0).text(0), "AUTOINCREMENT");
    return new RowAccess(
        KeyedInsert.of(insert, given, table, autoincrement),
        numbers(insert, given, table, columns));
  }

  private static Map<String, Long> numbers(
      InsertText insert, List<String> given, Table table, List<Row> columns) {
    Map<String, Long> numbers = new HashMap<>();
    for (List<Value> row : insert.rows) {
      for (Value value : row) {
        if (value.sequence() != null) {
          numbers.merge(value.sequence(), 1L, Long::sum);
        }
      }
    }
    for (Row column : columns) {
      List<SqlToken> tokens = SqlTokens.of(column.text(1));
      String sequence = NextValueFunction.calledAt(column.text(1), tokens, 0, tokens.size());
      // Do not count a nextval() default on an INTEGER PRIMARY KEY, because SQLite ignores that
      // default.
      if (sequence != null
          && !given.contains(column.text(0))
          && !column.text(0).equals(table.rowidName)) {
        numbers.merge(sequence, (long) insert.rows.size(), Long::sum);
      }
    }
    return numbers;
  }

  private static boolean hasWord(String sql, String word) {
    return SqlTokens.of(sql).stream().anyMatch(token -> token.isWord(sql, word));
  }
}
