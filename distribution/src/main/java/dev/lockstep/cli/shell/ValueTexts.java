package dev.lockstep.cli.shell;

import java.util.HexFormat;

/** Values as texts. */
final class ValueTexts {
  private static final int BLOB_SHOWN_BYTES_MAX = 32;

  private ValueTexts() {}

  /** All of the value; blobs in hexadecimal, and infinity as SQLite and JSON's readers take it. */
  static String whole(Object value) {
    if (value instanceof Double real && real.isInfinite()) {
      return real > 0 ? "1e999" : "-1e999";
    }
    return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(value);
  }

  /**
   * The value on one line of a terminal, in which nothing can move the cursor or change colours. A
   * long blob is cut.
   */
  static String shown(Object value) {
    if (value == null) {
      return "NULL";
    }
    if (value instanceof byte[] bytes) {
      return bytes.length <= BLOB_SHOWN_BYTES_MAX
          ? "x'" + HexFormat.of().formatHex(bytes) + "'"
          : "x'"
              + HexFormat.of().formatHex(bytes, 0, BLOB_SHOWN_BYTES_MAX)
              + "…' ("
              + bytes.length
              + " bytes)";
    }
    String text = value.toString();
    if (text.chars().noneMatch(Character::isISOControl)) {
      return text;
    }
    StringBuilder shown = new StringBuilder(text.length() + 8);
    text.chars()
        .forEach(
            character -> {
              switch (character) {
                case '\n' -> shown.append("\\n");
                case '\r' -> shown.append("\\r");
                case '\t' -> shown.append("\\t");
                default -> {
                  if (Character.isISOControl(character)) {
                    shown.append("\\x%02x".formatted(character));
                  } else {
                    shown.append((char) character);
                  }
                }
              }
            });
    return shown.toString();
  }
}
