package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * Rows as one text, in which a program passes the result of one statement to the next. The text is
 * a JSON array with a string for each row, so {@code json_each} lists the rows. {@link #CELL} then
 * gives each value back exactly, which JSON's own numbers and strings would not.
 */
public final class PackedRows {
  /** The function that takes a row's string and the 0-based index of a column. */
  public static final String CELL = "lockstep_cell";

  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily().since(5).strict(CELL, 2, PackedRows::cell);

  private final StringBuilder text = new StringBuilder("[");

  /** Adds a row of SQLite's values. */
  public void add(Object[] row) {
    text.append(text.length() == 1 ? "\"" : ",\"");
    for (Object value : row) {
      text.append(packed(value)).append(' ');
    }
    text.append('"');
  }

  /** Returns the number of characters so far. */
  public int length() {
    return text.length();
  }

  public String text() {
    return text + "]";
  }

  private static String packed(Object value) {
    if (value == null) {
      return "n";
    } else if (value instanceof Double real) {
      return "r" + Double.doubleToLongBits(real);
    } else if (value instanceof String string) {
      return "t" + Base64.getEncoder().encodeToString(string.getBytes(StandardCharsets.UTF_8));
    }
    return value instanceof byte[] blob
        ? "b" + Base64.getEncoder().encodeToString(blob)
        : "i" + value;
  }

  private static Object cell(Object[] arguments) throws InvalidValueException {
    String row = FunctionFamily.text(arguments[0]);
    int start = 0;
    int end = row.indexOf(' ');
    for (int left = FunctionFamily.integer(arguments[1]); left > 0 && end >= 0; left--) {
      start = end + 1;
      end = row.indexOf(' ', start);
    }
    if (end <= start) {
      throw malformed();
    }
    String digits = row.substring(start + 1, end);
    try {
      return switch (row.charAt(start)) {
        case 'n' -> null;
        case 'i' -> Long.valueOf(digits);
        case 'r' -> Double.valueOf(Double.longBitsToDouble(Long.parseLong(digits)));
        case 't' -> new String(Base64.getDecoder().decode(digits), StandardCharsets.UTF_8);
        case 'b' -> Base64.getDecoder().decode(digits);
        default -> throw malformed();
      };
    } catch (IllegalArgumentException e) {
      throw malformed();
    }
  }

  private static InvalidValueException malformed() {
    return FunctionFamily.invalid("the row has no such cell");
  }
}
