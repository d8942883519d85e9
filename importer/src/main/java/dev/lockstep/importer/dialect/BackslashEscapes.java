package dev.lockstep.importer.dialect;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.shared.Excerpt;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Resolves the escape sequences in strings of PostgreSQL and MySQL. */
public final class BackslashEscapes {
  private static final Pattern ONE_CHARACTER = Pattern.compile("\\\\(.)", Pattern.DOTALL);

  /**
   * Matches a PostgreSQL escape sequence. The groups capture an octal byte, a hexadecimal byte, a
   * code point, or any other character.
   */
  private static final Pattern POSTGRESQL =
      Pattern.compile(
          "\\\\(?:([0-7]{1,3})|x(\\p{XDigit}{1,2})"
              + "|((?:u|U000\\p{XDigit}|U0010)\\p{XDigit}{4})|(.))",
          Pattern.DOTALL);

  private BackslashEscapes() {}

  static String mySqlText(String escaped) {
    if (escaped.indexOf('\\') < 0) {
      return escaped;
    }
    return ONE_CHARACTER
        .matcher(escaped)
        .replaceAll(escape ->
            Matcher.quoteReplacement(
                switch (escape.group(1)) {
                  case "0" -> "\0";
                  case "Z" -> "\u001A";
                  case "%", "_" -> escape.group();
                  default -> controlCharacter(escape.group(1));
                }));
  }

  /** Decodes the escape sequences in a COPY field or in a string such as {@code E'a\tb'}. */
  public static String postgresText(String escaped) throws ImportException {
    if (escaped.indexOf('\\') < 0) {
      return escaped;
    }
    try {
      ByteBuffer bytes = ByteBuffer.wrap(postgresBytes(escaped));
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException e) {
      throw new ImportException("the escapes in " + Excerpt.of(escaped) + " are not UTF-8", e);
    }
  }

  /** Resolves a value of {@code bytea} in the escape format, such as {@code a\000b}. */
  public static byte[] postgresBytes(String escaped) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    // Collect consecutive characters before encoding them as UTF-8, so that a surrogate pair
    // written as two escapes becomes one code point.
    StringBuilder run = new StringBuilder();
    Matcher escape = POSTGRESQL.matcher(escaped);
    while (escape.find()) {
      escape.appendReplacement(run, "");
      if (escape.group(4) != null) {
        run.append(
            switch (escape.group(4)) {
              case "f" -> "\f";
              case "v" -> "\u000B";
              default -> controlCharacter(escape.group(4));
            });
      } else if (escape.group(3) != null) {
        run.appendCodePoint(Integer.parseInt(escape.group(3).substring(1), 16));
      } else {
        bytes.writeBytes(run.toString().getBytes(StandardCharsets.UTF_8));
        run.setLength(0);
        boolean isOctal = escape.group(1) != null;
        bytes.write(Integer.parseInt(escape.group(isOctal ? 1 : 2), isOctal ? 8 : 16));
      }
    }
    bytes.writeBytes(escape.appendTail(run).toString().getBytes(StandardCharsets.UTF_8));
    return bytes.toByteArray();
  }

  private static String controlCharacter(String letter) {
    return switch (letter) {
      case "n" -> "\n";
      case "r" -> "\r";
      case "t" -> "\t";
      case "b" -> "\b";
      default -> letter;
    };
  }
}
