package dev.lockstep.sql.runtime.value;

import dev.lockstep.sql.runtime.error.SqlState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses one document of RFC 8259 into {@link Json} values, by recursive descent. */
public final class JsonParser {
  static final String ESCAPES = "\"\\/bfnrt";
  static final String ESCAPED = "\"\\/\b\f\n\r\t";

  /** A fixed limit lets all replicas refuse the same documents, whatever their stacks hold. */
  private static final int DEPTH_MAX = 200;

  /** Bounds the heap that a document needs. */
  private static final int VALUES_MAX = 1_000_000;

  private static final int DIGITS_MAX = 1_000;

  /** Bounds the zeros that exponents add to the normal form of a document. */
  private static final int ZEROS_MAX = 4_000_000;

  private static final Pattern NUMBER =
      Pattern.compile("-?(?:0|[1-9]\\d*+)(?:\\.\\d++)?(?:[eE][+-]?(\\d++))?");

  /**
   * A member of the outermost object, or an element of the outermost array, as it was written.
   *
   * @param key null in an array
   */
  public record Part(String key, String text) {}

  private final String text;
  private final boolean checksUnicode;
  private final Matcher number;

  /** Null unless the caller wants the parts. */
  private List<Part> parts;

  private int position;
  private int values;
  private int zeros;

  /** Creates a parser. Only JSONB checks that escapes stand for characters that a text can hold. */
  JsonParser(String text, boolean checksUnicode) {
    this.text = text;
    this.checksUnicode = checksUnicode;
    this.number = NUMBER.matcher(text);
  }

  /** Returns the parts of a document in their order, with duplicate keys. A scalar has none. */
  public static List<Part> parts(String text) throws InvalidValueException {
    JsonParser parser = new JsonParser(text, true);
    parser.parts = new ArrayList<>();
    parser.document();
    return parser.parts;
  }

  Object document() throws InvalidValueException {
    Object value = value(0);
    skipBlanks();
    require(position == text.length());
    return value;
  }

  private Object value(int depth) throws InvalidValueException {
    if (depth > DEPTH_MAX || ++values > VALUES_MAX) {
      throw new InvalidValueException(
          SqlState.PROGRAM_LIMIT_EXCEEDED.code(),
          "a JSON document can have " + DEPTH_MAX + " levels and " + VALUES_MAX + " values");
    } else if (accept("\"")) {
      return string();
    } else if (accept("{")) {
      return object(depth);
    } else if (accept("[")) {
      return array(depth);
    } else if (accept("true")) {
      return true;
    } else if (accept("false")) {
      return false;
    }
    return accept("null") ? Json.NULL : number();
  }

  private Object object(int depth) throws InvalidValueException {
    Map<String, Object> object = Json.newObject();
    while (!accept("}")) {
      require((object.isEmpty() || accept(",")) && accept("\""));
      String key = string();
      require(accept(":"));
      object.put(key, part(key, depth));
    }
    return object;
  }

  private Object array(int depth) throws InvalidValueException {
    List<Object> array = new ArrayList<>();
    while (!accept("]")) {
      require(array.isEmpty() || accept(","));
      array.add(part(null, depth));
    }
    return array;
  }

  private Object part(String key, int depth) throws InvalidValueException {
    skipBlanks();
    int start = position;
    Object value = value(depth + 1);
    if (parts != null && depth == 0) {
      parts.add(new Part(key, text.substring(start, position)));
    }
    return value;
  }

  private BigDecimal number() throws InvalidValueException {
    require(number.region(position, text.length()).lookingAt());
    String exponent = Objects.toString(number.group(1), "0");
    zeros += exponent.length() > 3 ? ZEROS_MAX : Integer.parseInt(exponent);
    if (number.end() - position > DIGITS_MAX || zeros >= ZEROS_MAX) {
      throw new InvalidValueException(
          InvalidValueException.OUT_OF_RANGE, "a JSON number has too many digits");
    }
    position = number.end();
    return new BigDecimal(number.group());
  }

  private String string() throws InvalidValueException {
    StringBuilder string = new StringBuilder();
    for (char c = next(); c != '"'; c = next()) {
      require(c >= ' ');
      if (c == '\\') {
        escape(string);
      } else {
        string.append(c);
      }
    }
    return string.toString();
  }

  private void escape(StringBuilder string) throws InvalidValueException {
    char letter = next();
    if (letter != 'u') {
      require(ESCAPES.indexOf(letter) >= 0);
      string.append(ESCAPED.charAt(ESCAPES.indexOf(letter)));
      return;
    }
    char unit = codeUnit();
    string.append(unit);
    if (checksUnicode && unit == 0) {
      throw new InvalidValueException(
          SqlState.UNTRANSLATABLE_CHARACTER.code(), "JSONB cannot hold the character NUL");
    } else if (checksUnicode && Character.isSurrogate(unit)) {
      require(next() == '\\' && next() == 'u');
      char low = codeUnit();
      require(Character.isSurrogatePair(unit, low));
      string.append(low);
    }
  }

  private char codeUnit() throws InvalidValueException {
    for (int i = 0; i < 4; i++) {
      require(HexFormat.isHexDigit(next()));
    }
    return (char) HexFormat.fromHexDigits(text, position - 4, position);
  }

  private char next() throws InvalidValueException {
    require(position < text.length());
    return text.charAt(position++);
  }

  private boolean accept(String token) {
    skipBlanks();
    boolean found = text.startsWith(token, position);
    position += found ? token.length() : 0;
    return found;
  }

  private void skipBlanks() {
    while (position < text.length() && " \t\n\r".indexOf(text.charAt(position)) >= 0) {
      position++;
    }
  }

  private void require(boolean valid) throws InvalidValueException {
    if (!valid) {
      throw new InvalidValueException(
          InvalidValueException.INVALID_TEXT, "invalid JSON near character " + (position + 1));
    }
  }
}
