package dev.lockstep.importer.dumpformat;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.dialect.BackslashEscapes;
import dev.lockstep.importer.shared.Excerpt;
import dev.lockstep.sql.runtime.value.BytesType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Encodes a column's values as fields of PostgreSQL's COPY, and decodes them. A value is null, a
 * String, a Long, a Double or a byte array.
 *
 * <p>Some columns can hold a text, a number or bytes, but COPY knows only texts. So where the
 * column does not tell, a field that is no text has its first character as an octal escape: the
 * text 12 is {@code 12}, and the number is {@code \0612}. PostgreSQL reads both alike.
 */
public enum CopyColumn {
  /** The column converts a text to its type, such as a date. */
  CONVERTED,
  INTEGER,
  FLOAT,
  BYTEA,
  /** The column holds anything, but SQLite stores a text that looks like a number as a number. */
  MOSTLY_NUMBERS,
  /** The column holds anything. */
  ANYTHING;

  private static final String NULL = "\\N";
  private static final String BYTES = "\\x";
  private static final Pattern MARKED = Pattern.compile("\\\\[0-7]{3}");
  private static final Pattern NUMBER = Pattern.compile("-?\\d++(?:\\.\\d++(?:E-?\\d++)?)?");

  /** Returns the kind of a column with this declared type. */
  public static CopyColumn of(String declaration, boolean isStandardMode) {
    if (!isStandardMode) {
      return hasNumericAffinity(SqlNames.upper(declaration)) ? MOSTLY_NUMBERS : ANYTHING;
    }
    ColumnType type = ColumnType.of(declaration);
    return switch (type.kind()) {
      case TEXT, ANY -> ANYTHING;
      case INTEGER -> INTEGER;
      case REAL -> FLOAT;
      case CUSTOM -> type.custom() instanceof BytesType ? BYTEA : CONVERTED;
      case BOOLEAN, DECIMAL, DATE, TIME, TIMESTAMP, UUID -> CONVERTED;
    };
  }

  /** Follows sqlite.org/datatype3.html#affname. ANY has no affinity in a STRICT table. */
  private static boolean hasNumericAffinity(String type) {
    return type.contains("INT") || !type.matches("(?s)|ANY|.*(?:CHAR|CLOB|TEXT|BLOB).*");
  }

  /** Whether the values of the column can be of several kinds. */
  public boolean isMixed() {
    return this == MOSTLY_NUMBERS || this == ANYTHING;
  }

  public String encode(Object value) {
    if (value == null) {
      return NULL;
    } else if (value instanceof String text) {
      return escaped(text);
    }
    String text =
        value instanceof byte[] bytes ? BYTES + HexFormat.of().formatHex(bytes) : value.toString();
    return !isMixed() || isNumber(text)
        ? escaped(text)
        : "\\%03o".formatted((int) text.charAt(0)) + text.substring(1);
  }

  public Object decode(String field) throws ImportException {
    if (field.equals(NULL)) {
      return null;
    }
    String text = BackslashEscapes.postgresText(field);
    try {
      return switch (this) {
        case CONVERTED -> text;
        case INTEGER -> Long.valueOf(text);
        case FLOAT -> Double.valueOf(text);
        case BYTEA -> text.startsWith(BYTES) ? numberOrBytes(text) : text;
        case MOSTLY_NUMBERS, ANYTHING ->
            isNumber(text) || (field.startsWith("\\") && MARKED.matcher(field).lookingAt())
                ? numberOrBytes(text)
                : text;
      };
    } catch (IllegalArgumentException e) {
      throw new ImportException("invalid value " + Excerpt.of(field), e);
    }
  }

  private boolean isNumber(String text) {
    return this == MOSTLY_NUMBERS && NUMBER.matcher(text).matches();
  }

  private static Object numberOrBytes(String text) {
    if (text.startsWith(BYTES)) {
      return HexFormat.of().parseHex(text, BYTES.length(), text.length());
    } else if (text.contains(".") || text.endsWith("Infinity")) {
      return Double.valueOf(text);
    }
    return Long.valueOf(text);
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\")
        .replace("\t", "\\t")
        .replace("\n", "\\n")
        .replace("\r", "\\r")
        .replace("\0", "\\x00");
  }
}
