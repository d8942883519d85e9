package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.CopyColumn;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.HashSet;
import java.util.Set;

/** Reports the columns of a table whose values PostgreSQL would refuse or change. */
final class ValueCheck {
  private final String table;
  private final DumpReport report;
  private final Set<String> changed = new HashSet<>();

  ValueCheck(String table, DumpReport report) {
    this.table = table;
    this.report = report;
  }

  void examine(Object value, String column, String declaration, CopyColumn kind) {
    if (value instanceof String text && text.indexOf('\0') >= 0) {
      report.refused(table + "." + column + ", which has a text with the character NUL");
    } else if (!changed.contains(column)) {
      String change = change(value, declaration, kind);
      if (change != null) {
        changed.add(column);
        report.changed(table + "." + column + ": " + change);
      }
    }
  }

  private static String change(Object value, String type, CopyColumn kind) {
    if (kind == CopyColumn.FLOAT) {
      boolean isNarrow = SqlNames.same(type, "REAL") || SqlNames.same(type, "FLOAT4");
      return isNarrow && !isFloat((Double) value) ? "a REAL has only 32 bits" : null;
    } else if (!kind.isMixed()) {
      return null;
    } else if (ColumnTypes.isBinary(type)) {
      return value instanceof byte[] ? null : "texts and numbers become bytes";
    } else if (value instanceof byte[] && !SqlNames.same(type, "BYTEA")) {
      return "bytes become hexadecimal texts";
    }
    return value instanceof Number && ColumnTypes.isUntyped(type) ? "numbers become texts" : null;
  }

  /** Whether a number is a float, or has the digits with which a float is printed. */
  private static boolean isFloat(double number) {
    float narrow = (float) number;
    return narrow == number || Double.parseDouble(Float.toString(narrow)) == number;
  }
}
