package dev.lockstep.sql.runtime.function;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A regular expression that gives the same results on all replicas. Uses RE2/J, which matches in
 * linear time and has its own Unicode tables. The JDK's matcher is unsuitable because it may
 * overflow the stack on one replica and succeed on another.
 */
final class RegularExpression {
  /**
   * The maximum pattern size, before and after expanding repetitions. Bounds RE2/J's stack and
   * memory.
   */
  private static final int SIZE_MAX = 2_000;

  private static final int GROUPS_MAX = 100;

  /**
   * Matches one element of a regular expression: a quoted section, an escape, a character class, a
   * repetition (capturing its maximum count) or a single character.
   */
  private static final Pattern ELEMENT =
      Pattern.compile(
          "(?s)\\\\Q(?P<quoted>.*?)(?:\\\\E|$)|\\\\[xpP]\\{\\w+\\}|\\\\.|\\[\\^?\\]?(?:\\[:\\^?\\w+:\\]|\\\\.|[^\\]])*\\]"
              + "|\\{(?:\\d+,)?(?P<count>\\d{1,4}),?\\}|\\(\\?[-imsU]*\\)|.");

  private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[msU]*i");

  /**
   * Detects regular expressions that may contain letters outside the Latin, Greek and Cyrillic
   * scripts. RE2/J uses the JDK's case mapping, which for such letters may differ between JDK
   * versions.
   */
  private static final Pattern UNSTABLE_CASE =
      Pattern.compile(
          "[^\\x{0}-\\x{17f}\\x{370}-\\x{4ff}]|\\\\x\\{|\\\\[5-7]|[\\x{0}-\\x{17f}]-\\\\?[\\x{370}-\\x{4ff}]");

  private final Pattern compiled;

  RegularExpression(String pattern) throws InvalidValueException {
    try {
      compiled = compile(pattern);
    } catch (PatternSyntaxException e) {
      throw new InvalidValueException(
          SqlState.INVALID_REGULAR_EXPRESSION.code(),
          "invalid regular expression: " + e.getDescription());
    }
  }

  String pattern() {
    return compiled.pattern();
  }

  boolean isFoundIn(CharSequence text) {
    return compiled.matcher(text).find();
  }

  private static Pattern compile(String pattern) {
    if (pattern.length() > SIZE_MAX || isTooLarge(pattern)) {
      throw new PatternSyntaxException(
          "more than " + GROUPS_MAX + " groups, or " + SIZE_MAX + " elements with all repetitions");
    }
    if (IGNORES_CASE.matcher(pattern).find() && UNSTABLE_CASE.matcher(pattern).find()) {
      throw new PatternSyntaxException("(?i) knows Latin, Greek and Cyrillic letters only");
    }
    return Pattern.compile(pattern);
  }

  /**
   * Whether the pattern has too many groups, or is too large once its repetitions are expanded.
   * RE2/J performs that expansion, so {@code ((a{999}){999}){999}} would fill the heap.
   */
  private static boolean isTooLarge(String pattern) {
    Deque<Integer> groupStarts = new ArrayDeque<>();
    int groups = 0;
    int size = 0;
    int operandStart = 0;
    Matcher element = ELEMENT.matcher(pattern);
    while (size <= SIZE_MAX && element.find()) {
      String text = element.group();
      String quoted = element.group("quoted");
      if (element.group("count") != null) {
        size += (size - operandStart) * Math.max(0, Integer.parseInt(element.group("count")) - 1);
      } else if (text.equals("(")) {
        groups++;
        groupStarts.push(size++);
      } else if (text.equals(")") && !groupStarts.isEmpty()) {
        operandStart = groupStarts.pop();
        size++;
      } else if (quoted != null) {
        size += quoted.length();
      } else if ("*+?".contains(text) || text.startsWith("(?")) {
        size++;
      } else {
        operandStart = size++;
      }
    }
    return size > SIZE_MAX || groups > GROUPS_MAX;
  }
}
