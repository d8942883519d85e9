package dev.lockstep.jdbc.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The texts of {@code COMMENT ON} for a table or view. A node keeps them as SQL comments in the
 * definition: after a table's opening parenthesis, after the name of a table's column, and, for a
 * view and all its columns, after the view's name.
 *
 * @param ofTable the comment on the table or view itself, or null
 * @param ofColumns the comments by column name
 */
record Remarks(String ofTable, Map<String, String> ofColumns) {
  static final Remarks NONE = new Remarks(null, Map.of());

  /** Every definition that has remarks contains this text. */
  static final String KEYWORD = " COMMENT ";

  private static final String OPEN = " /*";
  private static final String VIEW_COLUMN = OPEN + " COLUMN \"";
  private static final String CLOSE = " */";

  /** Reads the remarks of a CREATE TABLE statement. */
  static Remarks inTable(String sql) {
    List<DriverSqlToken> tokens = DriverSqlToken.of(sql);
    Map<String, String> columns = new HashMap<>();
    for (List<DriverSqlToken> part : DeclarationParts.of(tokens, 0).parts()) {
      if (!part.isEmpty()) {
        columns.computeIfAbsent(part.get(0).text(), name -> after(part.get(0), OPEN, sql));
      }
    }
    String table =
        tokens.stream()
            .filter(token -> token.is("("))
            .findFirst()
            .map(open -> after(open, OPEN, sql))
            .orElse(null);
    return new Remarks(table, columns);
  }

  /** Reads the remarks of a CREATE VIEW statement. */
  static Remarks inView(String sql) {
    DriverSqlToken name = DriverSqlToken.of(sql).get(2);
    // COMMENT ON may spell a column's name in another case than the view does.
    Map<String, String> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (int at = name.end();
        sql.startsWith(OPEN, at);
        at = DriverSqlToken.afterBlank(sql, at + 1)) {
      if (sql.startsWith(VIEW_COLUMN, at)) {
        DriverSqlToken column = DriverSqlToken.next(sql, at + VIEW_COLUMN.length() - 1);
        columns.put(column.text(), after(column, "", sql));
      }
    }
    return new Remarks(after(name, OPEN, sql), columns);
  }

  /** Returns the remark that follows a token and a prefix, or null if none does. */
  private static String after(DriverSqlToken token, String prefix, String sql) {
    if (!sql.startsWith(prefix + KEYWORD, token.end())) {
      return null;
    }
    int start = token.end() + prefix.length() + KEYWORD.length();
    int end = sql.indexOf("*/", start) - 1;
    return end >= start && sql.startsWith(CLOSE, end) ? sql.substring(start, end) : null;
  }
}
