package dev.lockstep.importer.core;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;

/** Writes pieces of SQL. */
public final class ImportSql {
  private ImportSql() {}

  public static String insert(String table, List<String> columns) {
    return insertInto(quoted(table), columns);
  }

  /** Like {@link #insert}, for a table that is given as SQL. */
  public static String insertInto(String target, List<String> columns) {
    return "INSERT INTO "
        + target
        + " ("
        + String.join(", ", columns.stream().map(ImportSql::quoted).toList())
        + ") VALUES ("
        + String.join(", ", Collections.nCopies(columns.size(), "?"))
        + ")";
  }

  public static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  /**
   * Returns an SQL expression for the string, normally a quoted literal. A string with a NUL
   * character is written in hexadecimal instead, because SQLite would end the literal at the NUL.
   */
  public static String literal(String text) {
    String literal = "'" + text.replace("'", "''") + "'";
    return text.indexOf('\0') < 0
        ? literal
        : "(CAST(X'"
            + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8))
            + "' AS TEXT))";
  }
}
