package dev.lockstep.jdbc.value;

import dev.lockstep.jdbc.metadata.DeclaredType;
import java.nio.charset.StandardCharsets;
import java.sql.Types;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;

/**
 * Fits values to their columns. Pads {@code CHAR(n)} values, and applies the limit of {@link
 * java.sql.Statement#setMaxFieldSize}. Longer values of character and binary columns are truncated,
 * as JDBC requires. CLOBs, BLOBs and other types are not affected.
 *
 * @param bytesMax 0 for no limit
 * @param pads whether to restore the trailing blanks that the standard mode does not store
 */
public record FieldSize(int bytesMax, boolean pads) {
  public static final FieldSize UNLIMITED = new FieldSize(0, false);

  private static final Set<String> FIXED_LENGTH_TYPES =
      Set.of("CHAR", "CHARACTER", "NCHAR", "BPCHAR", "NATIONAL CHAR", "NATIONAL CHARACTER");

  /** Pads or truncates the value as its column type requires. */
  @SuppressWarnings("unchecked") // Safe: a String stays a String.
  public <T> T fit(T value, DeclaredType type) {
    if (pads && value instanceof String text && hasFixedLength(type)) {
      int missing = type.precision() - text.codePointCount(0, text.length());
      return cut((T) (text + " ".repeat(Math.max(0, missing))), type);
    }
    return cut(value, type);
  }

  /** Truncates the value if the limit applies to its column type. */
  @SuppressWarnings("unchecked") // Safe: a String stays a String, and a byte[] a byte[].
  private <T> T cut(T value, DeclaredType type) {
    if (bytesMax == 0 || !isLimited(type)) {
      return value;
    }
    if (value instanceof byte[] bytes && bytes.length > bytesMax) {
      return (T) Arrays.copyOf(bytes, bytesMax);
    }
    return value instanceof String text && text.length() > bytesMax / 3 ? (T) cut(text) : value;
  }

  private static boolean hasFixedLength(DeclaredType type) {
    return type.precision() > 0
        && FIXED_LENGTH_TYPES.contains(type.name().toUpperCase(Locale.ROOT));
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
