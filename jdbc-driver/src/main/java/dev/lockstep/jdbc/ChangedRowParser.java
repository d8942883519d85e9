package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Parses a row of a change feed. The row is a JSON object that SQLite has written without
 * whitespace. Each column value is null, a number, a string, {@code {"hex":…}} for a BLOB, or
 * {@code {"omitted":…}} for a value that was too large.
 */
final class ChangedRowParser {
  /** The placeholder for a column value that the change feed left out because it was too large. */
  static final Object OMITTED = new Object();

  private final String json;
  private int position;

  private ChangedRowParser(String json) {
    this.json = json;
  }

  /**
   * Parses a row and returns its values by column name, in the order in which they appear in the
   * JSON.
   */
  static Map<String, Object> parse(String json) throws SQLException {
    ChangedRowParser parser = new ChangedRowParser(json);
    try {
      return parser.row();
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw DriverSqlState.INVALID_CAST.exception(
          "the JSON is not a row of a feed, near character " + parser.position, e);
    }
  }

  private Map<String, Object> row() {
    Map<String, Object> values = new LinkedHashMap<>();
    expect("{");
    while (!accept("}")) {
      if (!values.isEmpty()) {
        expect(",");
      }
      String column = string();
      expect(":");
      values.put(column, value());
    }
    if (position < json.length()) {
      throw new IllegalArgumentException("text follows the object");
    }
    return values;
  }

  private Object value() {
    if (accept("{\"hex\":")) {
      byte[] blob = HexFormat.of().parseHex(string());
      expect("}");
      return blob;
    }
    if (accept("{\"omitted\":")) {
      number();
      expect("}");
      return OMITTED;
    }
    if (accept("null")) {
      return null;
    }
    return json.charAt(position) == '"' ? string() : number();
  }

  /**
   * Parses a number as a Double if it has a decimal point or an exponent, and otherwise as a Long.
   * SQLite's output distinguishes REAL from INTEGER in the same way.
   */
  private Object number() {
    int start = position;
    boolean real = false;
    for (char c = json.charAt(position); c != ',' && c != '}'; c = json.charAt(++position)) {
      real |= c == '.' || c == 'e' || c == 'E';
    }
    if (real) {
      return Double.parseDouble(json.substring(start, position));
    }
    return Long.parseLong(json, start, position, 10);
  }

  private String string() {
    expect("\"");
    StringBuilder text = new StringBuilder();
    for (char c = json.charAt(position++); c != '"'; c = json.charAt(position++)) {
      text.append(c == '\\' ? escaped() : c);
    }
    return text.toString();
  }

  private char escaped() {
    char c = json.charAt(position++);
    return switch (c) {
      case '"', '\\', '/' -> c;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> {
        position += 4;
        yield (char) HexFormat.fromHexDigits(json, position - 4, position);
      }
      default -> throw new IllegalArgumentException("unknown escape " + c);
    };
  }

  private boolean accept(String text) {
    boolean found = json.startsWith(text, position);
    if (found) {
      position += text.length();
    }
    return found;
  }

  private void expect(String text) {
    if (!accept(text)) {
      throw new IllegalArgumentException("expected " + text);
    }
  }
}
