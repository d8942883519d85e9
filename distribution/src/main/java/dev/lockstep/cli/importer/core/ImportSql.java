package dev.lockstep.cli.importer.core;

import java.util.Collections;
import java.util.List;

/** Writes pieces of SQL. */
public final class ImportSql {
  private ImportSql() {}

  public static String insert(String table, List<String> columns) {
    return "INSERT INTO "
        + quoted(table)
        + " ("
        + String.join(", ", columns.stream().map(ImportSql::quoted).toList())
        + ") VALUES ("
        + String.join(", ", Collections.nCopies(columns.size(), "?"))
        + ")";
  }

  public static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }
}
