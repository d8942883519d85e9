package dev.lockstep.sql.runtime.format;

import dev.lockstep.sql.runtime.compute.FunctionFamily;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A keyword or a literal character in a template such as {@code DD "of" Month}.
 *
 * @param keyword in upper case; empty for a literal
 * @param text as written, without quotes
 */
record TemplateElement(String keyword, String text, boolean quoted) {
  private static final int CHARACTERS_MAX = 1000;

  /** Splits a template. Everything that is no keyword is a literal. */
  static List<TemplateElement> split(String template, Pattern keywords)
      throws InvalidValueException {
    if (template.length() > CHARACTERS_MAX) {
      throw FunctionFamily.invalid("a template may have at most " + CHARACTERS_MAX + " characters");
    }
    List<TemplateElement> elements = new ArrayList<>();
    Matcher keyword = keywords.matcher(template);
    boolean quoted = false;
    for (int i = 0; i < template.length(); ) {
      if (template.charAt(i) == '"') {
        quoted = !quoted;
        i++;
      } else if (!quoted && keyword.region(i, template.length()).lookingAt()) {
        elements.add(new TemplateElement(SqlNames.upper(keyword.group()), keyword.group(), false));
        i = keyword.end();
      } else {
        boolean escapes =
            template.startsWith(quoted ? "\\" : "\\\"", i) && i + 1 < template.length();
        int start = escapes ? i + 1 : i;
        i = template.offsetByCodePoints(start, 1);
        elements.add(new TemplateElement("", template.substring(start, i), quoted));
      }
    }
    return elements;
  }

  /** Returns a pattern that takes the given alternatives in upper or in lower case. */
  static String inBothCases(String alternatives) {
    return "(?:" + alternatives + "|" + SqlNames.lower(alternatives) + ")";
  }

  InvalidValueException unsupported(String function) {
    return new InvalidValueException(
        Refusal.UNSUPPORTED,
        function
            + "() does not support "
            + text
            + " in this template; put literal text in double quotes, or convert in the"
            + " application");
  }
}
