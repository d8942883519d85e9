package dev.lockstep.sql.runtime.regex;

import dev.lockstep.sql.runtime.compute.FunctionFamily;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.util.List;

/** Translates the patterns of SIMILAR TO into regular expressions. */
final class SimilarPattern {
  /** What the two escaped double quotes become. They enclose the part that SUBSTRING returns. */
  private static final List<String> SEPARATORS = List.of("){1,1}?(", "){1,1}(?:");

  private SimilarPattern() {}

  static String toRegex(String pattern, String escape) throws InvalidValueException {
    if (escape.codePointCount(0, escape.length()) > 1) {
      throw new InvalidValueException(
          SqlState.INVALID_ESCAPE_SEQUENCE.code(), "the escape must be empty or one character");
    } else if (pattern.length() > RegexParser.CHARACTERS_MAX) {
      throw RegexParser.tooComplex();
    }
    StringBuilder regex = new StringBuilder("^(?:");
    int separators = 0;
    int brackets = 0;
    int firstMember = 0;
    boolean escaped = false;
    for (String c : pattern.codePoints().mapToObj(Character::toString).toList()) {
      if (escaped) {
        boolean separates = c.equals("\"") && brackets == 0;
        if (separates && separators == SEPARATORS.size()) {
          throw FunctionFamily.invalid("a pattern may have at most two escaped double quotes");
        }
        regex.append(separates ? SEPARATORS.get(separators++) : "\\" + c);
        escaped = false;
      } else if (c.equals(escape)) {
        escaped = true;
      } else if (brackets == 0) {
        regex.append(outsideBrackets(c));
        brackets = c.equals("[") ? 1 : 0;
        firstMember = regex.length();
      } else {
        boolean hasMember =
            regex.length() > firstMember + (regex.indexOf("^", firstMember) == firstMember ? 1 : 0);
        brackets += c.equals("[") ? 1 : c.equals("]") && hasMember ? -1 : 0;
        regex.append(c.replace("\\", "\\\\"));
      }
    }
    return regex + ")$";
  }

  private static String outsideBrackets(String c) {
    return switch (c) {
      case "%" -> ".*";
      case "_" -> ".";
      case "(" -> "(?:";
      case "\\", ".", "^", "$" -> "\\" + c;
      default -> c;
    };
  }
}
