package dev.lockstep.cli.importer.script;

import dev.lockstep.cli.importer.core.ColumnKind;
import dev.lockstep.cli.importer.core.ImportException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Values in another database's dump. MySQL writes bits and bytes as texts, PostgreSQL bytes in
 * hexadecimal; only the column's type tells what they are.
 */
final class ForeignValue {
  private static final Pattern HEXADECIMAL =
      Pattern.compile("(?:X'|'\\\\x)((?:[0-9A-Fa-f]{2})*+)'");

  private static final Pattern TEXT = Pattern.compile("(?:_\\w+\\s*)?('.*')", Pattern.DOTALL);
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]*\\.?[0-9]+(?:[eE][-+]?[0-9]+)?");

  /** Numbers that PostgreSQL writes as texts. */
  private static final Map<String, String> NAMED =
      Map.of("'Infinity'", "1e999", "'-Infinity'", "-1e999", "'NaN'", "NULL");

  private ForeignValue() {}

  /**
   * A value as SQLite writes it.
   *
   * @param zone in which connections store moments
   * @throws ImportException if SQLite has none that is the same
   */
  static String inSqlite(String literal, ForeignColumn column, String table, ZoneId zone)
      throws ImportException {
    if (literal.equals("DEFAULT")) {
      // Only columns have it that are computed there, and not here.
      return "NULL";
    }
    ColumnKind kind = column.kind();
    boolean isNumber = kind.isNumber() || kind == ColumnKind.BOOLEAN;
    Matcher hexadecimal = HEXADECIMAL.matcher(literal);
    Matcher text = TEXT.matcher(literal);
    if (hexadecimal.matches() && (literal.charAt(0) == 'X' || kind == ColumnKind.BLOB)) {
      return isNumber
          ? number(HexFormat.of().parseHex(hexadecimal.group(1)))
          : "X'" + hexadecimal.group(1) + "'";
    }
    if (isNumber && NAMED.containsKey(literal)) {
      return NAMED.get(literal);
    }
    if (text.matches()) {
      byte[] bytes = unquoted(text.group(1)).getBytes(StandardCharsets.UTF_8);
      boolean isBits = bytes.length > 0 && bytes[0] >= 0 && bytes[0] < ' ';
      if (isNumber && (isBits || literal.startsWith("_binary"))) {
        return number(bytes);
      }
      if (kind == ColumnKind.TIMESTAMP) {
        return "'" + DumpedMoment.inZone(unquoted(text.group(1)), zone).replace("'", "''") + "'";
      }
      return kind == ColumnKind.BLOB || literal.startsWith("_binary") && kind != ColumnKind.TEXT
          ? "X'" + HexFormat.of().formatHex(bytes) + "'"
          : text.group(1).replace("\0", "'||char(0)||'");
    }
    if (NUMBER.matcher(literal).matches() && !kind.keeps(literal)) {
      throw new ImportException(
          literal
              + " for column "
              + column.name()
              + " of "
              + table
              + " has more digits than a number keeps; create the table with a column of type TEXT"
              + " for it, and import the rows alone");
    }
    return literal;
  }

  private static String unquoted(String text) {
    return text.substring(1, text.length() - 1).replace("''", "'");
  }

  private static String number(byte[] bits) {
    return new BigInteger(1, bits).toString();
  }
}
