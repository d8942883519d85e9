package dev.lockstep.sql.runtime.feed;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.function.FeedFunctions;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Builds the JSON in which a change feed stores rows and table definitions. SQLite's {@code
 * json_object} is unsuitable: it does not quote strings that came from JSON functions, interprets
 * BLOBs as JSONB, and formats REALs differently between versions.
 */
final class RowJson {
  /**
   * The maximum size of a column value in a feed. A larger value is replaced by {@code
   * {"omitted":length}}.
   */
  private static final int VALUE_BYTES_MAX = 1 << 20;

  /**
   * The maximum number of columns per generated concat() call. Each column needs two arguments, and
   * some builds of SQLite allow only 100 arguments per call.
   */
  private static final int COLUMNS_PER_CALL = 48;

  private static final String VALUE =
      """
      CASE typeof(%1$s) WHEN 'integer' THEN %1$s WHEN 'null' THEN 'null' \
      WHEN 'real' THEN %2$s(%1$s) \
      ELSE CASE WHEN octet_length(%1$s) > %3$s THEN '{"omitted":' || octet_length(%1$s) || '}' \
      WHEN typeof(%1$s) = 'text' THEN json_quote(%1$s || '') \
      ELSE '{"hex":"' || hex(%1$s) || '"}' END END\
      """;

  private RowJson() {}

  /**
   * Returns an SQL expression for a row as a JSON object.
   *
   * @param row the name that qualifies the columns, such as {@code new}
   */
  static String expression(String row, List<CapturedTable.Field> columns) {
    return expression(columns, column -> row + "." + SqlNames.quoted(column));
  }

  /**
   * Like {@link #expression(String, List)}, with an SQL expression for the value of each column.
   */
  static String expression(List<CapturedTable.Field> columns, UnaryOperator<String> valueOf) {
    StringBuilder sql = new StringBuilder("concat(");
    for (int i = 0; i < columns.size(); i++) {
      String name = columns.get(i).name();
      if (i > 0) {
        sql.append(i % COLUMNS_PER_CALL == 0 ? ") || concat(" : ", ");
      }
      String value = valueOf.apply(name);
      sql.append(Words.string((i == 0 ? "{" : ",") + string(name) + ":"))
          .append(", ")
          .append(VALUE.formatted(value, FeedFunctions.REAL, VALUE_BYTES_MAX));
    }
    return sql.append(", '}')").toString();
  }

  /**
   * Returns a table's definition (SQL, columns and indexes) as JSON. A feed stores this JSON in
   * {@code new_row} when it reports a schema change.
   *
   * @param detailed whether columns have the members that {@link FirstFormat#FEED_MIGRATIONS} adds
   */
  static String schema(CapturedTable table, List<CapturedTable.Field> columns, boolean detailed) {
    return "{\"sql\":%s,\"columns\":[%s],\"indexes\":%s}"
        .formatted(
            string(table.sql()),
            columns.stream()
                .map(column -> column(column, detailed ? details(column) : ""))
                .collect(Collectors.joining(",")),
            array(table.indexes()));
  }

  private static String details(CapturedTable.Field column) {
    return ",\"sql_type\":%s,\"default\":%s"
        .formatted(
            string(StoredTypeName.shown(column.type())),
            column.defaultSql() == null ? "null" : string(column.defaultSql()));
  }

  private static String column(CapturedTable.Field column, String details) {
    return "{\"name\":%s,\"type\":%s,\"key\":%s,\"not_null\":%s,\"generated\":%s%s}"
        .formatted(
            string(column.name()),
            string(column.type()),
            column.key(),
            column.notNull(),
            column.generated(),
            details);
  }

  static String array(List<String> texts) {
    return texts.stream().map(RowJson::string).collect(Collectors.joining(",", "[", "]"));
  }

  private static String string(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next < ' ') {
        json.append("\\u").append(HexFormat.of().toHexDigits(next));
      } else {
        json.append(next == '"' || next == '\\' ? "\\" : "").append(next);
      }
    }
    return json.append('"').toString();
  }
}
