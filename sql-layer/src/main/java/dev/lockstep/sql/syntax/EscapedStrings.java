package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes the backslash escapes of the literals {@code E'…'} and {@code U&'…'}. */
public final class EscapedStrings {
  private static final Pattern C_STYLE =
      Pattern.compile(
          "(?s)\\\\(x\\p{XDigit}{1,2}|u\\p{XDigit}{4}|U00\\p{XDigit}{6}|[0-7]{1,3}|.?)");
  private static final Pattern UNICODE =
      Pattern.compile("\\\\(\\p{XDigit}{4}|\\+\\p{XDigit}{6}|\\\\?)");

  private EscapedStrings() {}

  public static String cStyle(String written) throws StatementException {
    StringBuilder value = new StringBuilder();
    Matcher escapes = C_STYLE.matcher(written);
    while (escapes.find()) {
      escapes.appendReplacement(value, "");
      String code = escapes.group(1);
      if (code.matches("[uU]?")) {
        throw invalid();
      } else if (code.matches("[0-7]+")) {
        value.append(character(code, 8));
      } else if (code.matches("[xuU].+")) {
        value.append(character(code.substring(1), 16));
      } else {
        int control = "bfnrt".indexOf(code);
        value.append(control < 0 ? code : "\b\f\n\r\t".substring(control, control + 1));
      }
    }
    return escapes.appendTail(value).toString();
  }

  static String unicode(String written) throws StatementException {
    StringBuilder value = new StringBuilder();
    Matcher escapes = UNICODE.matcher(written);
    while (escapes.find()) {
      escapes.appendReplacement(value, "");
      String code = escapes.group(1);
      value.append(code.equals("\\") ? code : character(code, 16));
    }
    return escapes.appendTail(value).toString();
  }

  private static String character(String digits, int radix) throws StatementException {
    int codePoint = digits.isEmpty() ? 0 : Integer.parseInt(digits, radix);
    if (codePoint == 0 || !Character.isValidCodePoint(codePoint)) {
      throw invalid();
    }
    return Character.toString(codePoint);
  }

  private static StatementException invalid() {
    return Refusal.of(Refusal.SYNTAX, "invalid escape in a string; write a quote as ''");
  }
}
