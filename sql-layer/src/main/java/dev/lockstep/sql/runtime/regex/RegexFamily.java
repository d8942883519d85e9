package dev.lockstep.sql.runtime.regex;

import static dev.lockstep.sql.runtime.compute.FunctionFamily.checkLength;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.integer;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.invalid;
import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;

import dev.lockstep.sql.runtime.compute.FunctionFamily;
import dev.lockstep.sql.runtime.compute.ParseCache;
import dev.lockstep.sql.runtime.value.ArrayText;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The Java functions on regular expressions. */
public final class RegexFamily {
  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(4)
          .strict("lockstep_regexp_like", 2, 3, a -> matcher(a, 1, flags(a, 2)).hasMatch())
          .strict("lockstep_regexp_count", 2, 4, RegexFamily::count)
          .strict("lockstep_regexp_instr", 2, 7, RegexFamily::position)
          .strict("lockstep_regexp_substr", 2, 6, RegexFamily::substring)
          .strict("lockstep_regexp_replace", 3, 6, RegexFamily::replace)
          .strict("lockstep_regexp_match", 2, 3, RegexFamily::match)
          .strict("lockstep_regexp_all_matches", 2, 3, RegexFamily::matches)
          .strict("lockstep_regexp_split_to_array", 2, 3, RegexFamily::split)
          .strict("lockstep_regexp_extract", 2, RegexFamily::extract)
          .strict(
              "lockstep_similar_pattern", 2, a -> SimilarPattern.toRegex(text(a[0]), text(a[1])));

  private static final int FLAGS_MAX = 100;

  private record Source(String pattern, String flags) {}

  private static final ParseCache<Source, Automaton> AUTOMATA =
      new ParseCache<>(source -> new Automaton(source.pattern(), source.flags()));

  private RegexFamily() {}

  /** Throws the error that a match with this pattern would give. */
  public static void validate(String pattern) throws InvalidValueException {
    AUTOMATA.get(new Source(pattern, ""));
  }

  /**
   * Returns a matcher for the text and pattern in the first two arguments. The start counts from 1.
   */
  private static RegexMatcher matcher(Object[] a, int start, String flags)
      throws InvalidValueException {
    String text = text(a[0]);
    boolean isBeyond = start > 1 && start - 1 > text.codePointCount(0, text.length());
    return new RegexMatcher(
        AUTOMATA.get(new Source(text(a[1]), flags)),
        text,
        isBeyond ? text.length() + 1 : text.offsetByCodePoints(0, start - 1));
  }

  private static String flags(Object[] a, int index) throws InvalidValueException {
    String flags = index < a.length ? text(a[index]) : "";
    if (flags.length() > FLAGS_MAX) {
      throw invalid("too many flags for a regular expression");
    }
    return flags;
  }

  /** Reads an optional argument whose default is also its least value. */
  private static int atLeast(int least, Object[] a, int index) throws InvalidValueException {
    int value = index < a.length ? integer(a[index]) : least;
    if (value < least) {
      throw invalid("argument " + (index + 1) + " must be at least " + least);
    }
    return value;
  }

  private static int count(Object[] a) throws InvalidValueException {
    RegexMatcher matcher = matcher(a, atLeast(1, a, 2), flags(a, 3));
    int count = 0;
    while (matcher.find()) {
      count++;
    }
    return count;
  }

  private static int position(Object[] a) throws InvalidValueException {
    int side = atLeast(0, a, 4);
    if (side > 1) {
      throw invalid("argument 5 must be 0 or 1");
    }
    int[] span = occurrence(a, 5);
    return span == null ? 0 : text(a[0]).codePointCount(0, span[side]) + 1;
  }

  private static String substring(Object[] a) throws InvalidValueException {
    int[] span = occurrence(a, 4);
    return span == null ? null : text(a[0]).substring(span[0], span[1]);
  }

  /**
   * Finds the nth match, or the group of it that follows the flags. Returns null if there is none.
   */
  private static int[] occurrence(Object[] a, int flagsIndex) throws InvalidValueException {
    RegexMatcher matcher = matcher(a, atLeast(1, a, 2), flags(a, flagsIndex));
    int group = atLeast(0, a, flagsIndex + 1);
    for (int n = atLeast(1, a, 3); n > 0; n--) {
      if (!matcher.find()) {
        return null;
      }
    }
    return matcher.span(group == 1 && matcher.groupCount() == 0 ? 0 : group);
  }

  private static String extract(Object[] a) throws InvalidValueException {
    RegexMatcher matcher = matcher(a, 1, "");
    return matcher.find() ? matcher.group(Math.min(1, matcher.groupCount())) : null;
  }

  private static String replace(Object[] a) throws InvalidValueException {
    boolean hasOnlyFlags = a.length == 4 && a[3] instanceof String;
    String flags = flags(a, hasOnlyFlags ? 3 : 5);
    // The number of the match to replace, or 0 for all.
    int wanted = a.length > 4 ? atLeast(0, a, 4) : flags.contains("g") ? 0 : 1;
    RegexMatcher matcher = matcher(a, hasOnlyFlags ? 1 : atLeast(1, a, 3), flags.replace("g", ""));
    StringBuilder result = new StringBuilder();
    int copied = 0;
    for (int n = 1; (wanted == 0 || n <= wanted) && matcher.find(); n++) {
      if (n >= wanted) {
        substitute(text(a[2]), matcher, result.append(matcher.text, copied, matcher.start()));
        copied = matcher.end();
      }
    }
    return result.append(matcher.text, copied, matcher.text.length()).toString();
  }

  private static void substitute(String replacement, RegexMatcher matcher, StringBuilder result)
      throws InvalidValueException {
    for (int i = 0; i < replacement.length(); ) {
      char c = replacement.charAt(i);
      char escaped = c == '\\' && i + 1 < replacement.length() ? replacement.charAt(i + 1) : ' ';
      int group = "&123456789".indexOf(escaped);
      if (group < 0) {
        result.append(c);
      } else {
        result.append(Objects.toString(matcher.group(group), ""));
      }
      checkLength(result.length());
      i += group >= 0 || escaped == '\\' ? 2 : 1;
    }
  }

  private static String match(Object[] a) throws InvalidValueException {
    RegexMatcher matcher = matcher(a, 1, flags(a, 2));
    return matcher.find() ? groups(matcher) : null;
  }

  /** Returns a JSON array that has the array of each match. */
  private static String matches(Object[] a) throws InvalidValueException {
    String flags = flags(a, 2);
    RegexMatcher matcher = matcher(a, 1, flags.replace("g", ""));
    StringBuilder rows = new StringBuilder();
    while ((rows.isEmpty() || flags.contains("g")) && matcher.find()) {
      rows.append(rows.isEmpty() ? "" : ",").append(Json.quoted(groups(matcher)));
      checkLength(rows.length());
    }
    return "[" + rows + "]";
  }

  private static String groups(RegexMatcher matcher) throws InvalidValueException {
    List<String> items = new ArrayList<>();
    long characters = 0;
    for (int i = Math.min(1, matcher.groupCount()); i <= matcher.groupCount(); i++) {
      String group = matcher.group(i);
      items.add(group);
      characters += group == null ? 0 : group.length();
      ArrayText.checkSize(items.size(), characters);
    }
    return ArrayText.format(items);
  }

  private static String split(Object[] a) throws InvalidValueException {
    RegexMatcher matcher = matcher(a, 1, flags(a, 2));
    List<String> items = new ArrayList<>();
    int start = 0;
    while (matcher.find()) {
      // An empty match does not split at the ends of the text, or right after another match.
      if (matcher.start() < matcher.text.length() && matcher.end() > start) {
        items.add(matcher.text.substring(start, matcher.start()));
        start = matcher.end();
        ArrayText.checkSize(items.size(), start);
      }
    }
    items.add(matcher.text.substring(start));
    return ArrayText.format(items);
  }
}
