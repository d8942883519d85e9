package dev.lockstep.sql.runtime.compute;

import static dev.lockstep.sql.runtime.compute.FunctionFamily.integer;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.BytesType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Utf8;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/** The Java functions on byte strings. */
public final class BytesFamily {
  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(4)
          .strict("lockstep_encode", 2, a -> encode(bytes(a[0]), word(a[1])))
          .strict("lockstep_decode", 2, a -> decode(text(a[0]), word(a[1])))
          .strict("lockstep_convert_to", 2, a -> convertTo(text(a[0]), charset(a[1])))
          .strict("lockstep_convert_from", 2, a -> convertFrom(bytes(a[0]), charset(a[1])))
          .strict("lockstep_digest", 2, a -> digest(a[0], word(a[1])))
          .strict("lockstep_get_byte", 2, a -> byteAt(bytes(a[0]), integer(a[1])))
          .strict(
              "lockstep_bytes_substring",
              3,
              a -> substring(bytes(a[0]), integer(a[1]), integer(a[2])));

  private static final int BASE64_LINE_LENGTH = 76;

  private BytesFamily() {}

  private static byte[] bytes(Object argument) throws InvalidValueException {
    return BytesType.BYTEA.convert(argument);
  }

  private static String word(Object argument) throws InvalidValueException {
    return SqlNames.lower(text(argument)).replace("-", "");
  }

  private static String encode(byte[] bytes, String format) throws InvalidValueException {
    FunctionFamily.checkLength(bytes.length * (format.equals("escape") ? 4L : 2L));
    return switch (format) {
      case "hex" -> HexFormat.of().formatHex(bytes);
      case "base64" -> toBase64(bytes);
      case "escape" -> toEscapes(bytes);
      default -> throw unknownFormat();
    };
  }

  private static String toBase64(byte[] bytes) {
    // Unlike Java, PostgreSQL also ends a last line that is full.
    boolean isFull = bytes.length > 0 && bytes.length % (BASE64_LINE_LENGTH / 4 * 3) == 0;
    return Base64.getMimeEncoder(BASE64_LINE_LENGTH, new byte[] {'\n'}).encodeToString(bytes)
        + (isFull ? "\n" : "");
  }

  private static String toEscapes(byte[] bytes) {
    StringBuilder text = new StringBuilder();
    for (byte each : bytes) {
      if (each <= 0) {
        text.append('\\').append(each == 0 ? "000" : Integer.toOctalString(each & 0xff));
      } else {
        text.append(each == '\\' ? "\\" : "").append((char) each);
      }
    }
    return text.toString();
  }

  private static byte[] decode(String text, String format) throws InvalidValueException {
    return switch (format) {
      case "hex" -> BytesType.fromHex(text);
      case "base64" -> fromBase64(text.replaceAll("\\s", ""));
      case "escape" -> BytesType.fromEscapes(text);
      default -> throw unknownFormat();
    };
  }

  private static byte[] fromBase64(String text) throws InvalidValueException {
    if (text.length() % 4 != 0 || !text.matches("[A-Za-z0-9+/]*+={0,2}")) {
      throw invalid("the text is not valid base64");
    }
    return Base64.getDecoder().decode(text);
  }

  private static Charset charset(Object name) throws InvalidValueException {
    return switch (word(name)) {
      case "utf8", "sql_ascii" -> StandardCharsets.UTF_8;
      case "latin1", "iso88591" -> StandardCharsets.ISO_8859_1;
      default -> throw invalid("the encoding must be UTF8 or LATIN1");
    };
  }

  private static byte[] convertTo(String text, Charset charset) throws InvalidValueException {
    if (!charset.newEncoder().canEncode(text)) {
      throw new InvalidValueException(
          SqlState.UNTRANSLATABLE_CHARACTER.code(), "the encoding lacks a character of the text");
    }
    return text.getBytes(charset);
  }

  private static String convertFrom(byte[] bytes, Charset charset) throws InvalidValueException {
    String text =
        charset.equals(StandardCharsets.UTF_8) ? Utf8.decode(bytes) : new String(bytes, charset);
    if (text.indexOf('\0') >= 0) {
      throw new InvalidValueException(
          SqlState.CHARACTER_NOT_IN_REPERTOIRE.code(), "a text cannot hold the byte 0");
    }
    return text;
  }

  private static byte[] digest(Object data, String name) throws InvalidValueException {
    if (!name.matches("md5|sha(1|224|256|384|512)")) {
      throw invalid("the algorithm must be md5, sha1, sha224, sha256, sha384 or sha512");
    }
    try {
      return MessageDigest.getInstance(name.replace("sha", "SHA-"))
          .digest(
              data instanceof byte[] bytes ? bytes : text(data).getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JDK lacks " + name, e);
    }
  }

  private static int byteAt(byte[] bytes, int index) throws InvalidValueException {
    if (index < 0 || index >= bytes.length) {
      throw new InvalidValueException(
          SqlState.ARRAY_SUBSCRIPT_ERROR.code(), "there is no byte at index " + index);
    }
    return bytes[index] & 0xff;
  }

  private static byte[] substring(byte[] bytes, long start, long length)
      throws InvalidValueException {
    if (length < 0) {
      throw StandardFunctions.negativeSubstringBound();
    }
    long from = Math.max(start - 1, 0);
    long to = Math.min(start - 1 + length, bytes.length);
    return from < to ? Arrays.copyOfRange(bytes, (int) from, (int) to) : new byte[0];
  }

  private static InvalidValueException unknownFormat() {
    return invalid("the format must be hex, base64 or escape");
  }

  private static InvalidValueException invalid(String message) {
    return new InvalidValueException(SqlState.INVALID_PARAMETER_VALUE.code(), message);
  }
}
