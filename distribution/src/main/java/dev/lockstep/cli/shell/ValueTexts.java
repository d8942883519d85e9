package dev.lockstep.cli.shell;

import java.util.HexFormat;

/** Formats SQL values as text. */
public final class ValueTexts {
  private static final int BLOB_SHOWN_BYTES_MAX = 32;

  private ValueTexts() {}

  /**
   * Formats a value in full: blobs in hexadecimal, and infinity as 1e999, which SQLite and JSON
   * parsers accept.
   */
  static String whole(Object value) {
    if (value instanceof Double real && real.isInfinite()) {
      return real > 0 ? "1e999" : "-1e999";
    }
    return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(value);
  }

  /**
   * Formats a value for one terminal line, escaping control characters and truncating long blobs.
   */
  public static String shown(Object value) {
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
        .forEach(character -> {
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
