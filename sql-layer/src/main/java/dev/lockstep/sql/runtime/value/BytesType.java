package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** PostgreSQL's byte strings, which are stored as blobs. */
public enum BytesType implements TypeDefinition {
  BYTEA;

  /** Table editors propose a length for every type. As for a BLOB, it has no effect. */
  private static final Pattern SIZED = Pattern.compile("(?i)BYTEA\\s*+\\(\\s*+\\d++\\s*+\\)");

  private static final Pattern OCTAL = Pattern.compile("[0-3][0-7][0-7]");

  @Override
  public int format() {
    return FirstFormat.STORED_TYPE_NAMES;
  }

  @Override
  public int oid() {
    return 17;
  }

  @Override
  public Pattern synonyms() {
    return SIZED;
  }

  @Override
  public TypeCast castTo(ColumnType target) {
    return target.equals(ColumnType.UUID) ? TypeCast.EXPLICIT : null;
  }

  @Override
  public String storedName() {
    return "LOCKSTEP_BLOB_BYTEA";
  }

  @Override
  public byte[] convert(Object value) throws InvalidValueException {
    if (value instanceof byte[] bytes) {
      return bytes;
    } else if (value instanceof String text) {
      return text.startsWith("\\x") ? fromHex(text.substring(2)) : fromEscapes(text);
    }
    throw new InvalidValueException(
        SqlState.DATATYPE_MISMATCH.code(), "a number is no byte string");
  }

  /** Returns the text that PostgreSQL shows for bytes. */
  public static String text(byte[] bytes) {
    return "\\x" + HexFormat.of().formatHex(bytes);
  }

  public static byte[] fromHex(String digits) throws InvalidValueException {
    try {
      return HexFormat.of().parseHex(digits.replaceAll("\\s", ""));
    } catch (IllegalArgumentException e) {
      throw new InvalidValueException(
          SqlState.INVALID_PARAMETER_VALUE.code(), "expected pairs of hexadecimal digits");
    }
  }

  /** Reads a text in which a backslash precedes another one, or three octal digits. */
  public static byte[] fromEscapes(String text) throws InvalidValueException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int start = 0;
    for (int i = text.indexOf('\\'); i >= 0; i = text.indexOf('\\', start)) {
      bytes.writeBytes(text.substring(start, i).getBytes(StandardCharsets.UTF_8));
      if (text.startsWith("\\", i + 1)) {
        start = i + 2;
        bytes.write('\\');
      } else if (OCTAL.matcher(text).region(i + 1, text.length()).lookingAt()) {
        start = i + 4;
        bytes.write(Integer.parseInt(text, i + 1, start, 8));
      } else {
        throw new InvalidValueException(
            InvalidValueException.INVALID_TEXT,
            "a backslash needs another one, or three octal digits");
      }
    }
    bytes.writeBytes(text.substring(start).getBytes(StandardCharsets.UTF_8));
    return bytes.toByteArray();
  }
}
