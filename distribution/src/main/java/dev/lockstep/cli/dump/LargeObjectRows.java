package dev.lockstep.cli.dump;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * The rows of a table with a {@code @Lob}, for PostgreSQL. Here such an {@code oid} column holds
 * the bytes or the text. There it must hold the number of a large object that has them.
 *
 * @param columns the {@code oid} columns that hold other values than numbers
 */
record LargeObjectRows(DumpedTable table, List<String> columns) {

  /** Returns null if the table has no such column. */
  static LargeObjectRows of(DumpedTable table, Snapshot snapshot) throws SQLException {
    String query = "SELECT 1 FROM %s WHERE typeof(%s) NOT IN ('integer', 'null') LIMIT 1";
    List<String> columns = new ArrayList<>();
    for (DumpedTable.Column column : table.columns()) {
      if (SqlNames.same(column.written().type().name(), "oid")
          && column.written().type().dimensions() == 0
          && !snapshot.texts(query.formatted(table.quotedName(), column.quotedName())).isEmpty()) {
        columns.add(column.name());
      }
    }
    return columns.isEmpty() ? null : new LargeObjectRows(table, columns);
  }

  /** Returns the line for the report. */
  String change() {
    return columns.stream()
        .map(column -> table.name() + "." + column)
        .collect(Collectors.joining(", ", "", ": the values become large objects"));
  }

  /** Returns the statement that inserts one row. */
  String insert(List<String> names, List<Object> values) {
    StringJoiner row = new StringJoiner(", ");
    for (int i = 0; i < values.size(); i++) {
      Object value = values.get(i);
      boolean isLarge = value != null && columns.contains(names.get(i));
      row.add(isLarge ? "lo_from_bytea(0, " + literal(bytes(value)) + ")" : literal(value));
    }
    return "INSERT INTO %s %s OVERRIDING SYSTEM VALUE VALUES (%s)"
        .formatted(table.quotedName(), table.list(names), row);
  }

  private static byte[] bytes(Object value) {
    return value instanceof byte[] bytes
        ? bytes
        : value.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** PostgreSQL converts a string to the column's type, as it does with a field of COPY. */
  private static String literal(Object value) {
    if (value instanceof byte[] bytes) {
      return "'\\x" + HexFormat.of().formatHex(bytes) + "'";
    }
    // psql would cut a line at NUL, and take the next for SQL. The server refuses chr(0).
    return value == null
        ? "NULL"
        : Words.string(value.toString()).replace("\0", "' || chr(0) || '");
  }
}
