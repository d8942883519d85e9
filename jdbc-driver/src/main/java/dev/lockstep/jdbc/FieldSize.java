package dev.lockstep.jdbc;

import dev.lockstep.jdbc.metadata.DeclaredType;
import java.nio.charset.StandardCharsets;
import java.sql.Types;
import java.util.Arrays;

/**
 * The limit of {@link java.sql.Statement#setMaxFieldSize}. Longer values of character and binary
 * columns are truncated, as JDBC requires. CLOBs, BLOBs and other types are not affected.
 *
 * @param bytesMax 0 for no limit
 */
record FieldSize(int bytesMax) {
  static final FieldSize UNLIMITED = new FieldSize(0);

  /** Truncates the value if the limit applies to its column type. */
  @SuppressWarnings("unchecked") // Safe: a String stays a String, and a byte[] a byte[].
  <T> T cut(T value, DeclaredType type) {
    if (bytesMax == 0 || !isLimited(type)) {
      return value;
    }
    if (value instanceof byte[] bytes && bytes.length > bytesMax) {
      return (T) Arrays.copyOf(bytes, bytesMax);
    }
    return value instanceof String text && text.length() > bytesMax / 3 ? (T) cut(text) : value;
  }

  private static boolean isLimited(DeclaredType type) {
    return type.isText() && type.jdbcType() != Types.CLOB
        || type.jdbcType() == Types.BINARY
        || type.jdbcType() == Types.VARBINARY;
  }

  /** Truncates the text at a character boundary. */
  private String cut(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= bytesMax) {
      return text;
    }
    int end = bytesMax;
    while (end > 0 && (bytes[end] & 0xC0) == 0x80) {
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8);
  }
}
