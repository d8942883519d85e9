package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.LongToIntFunction;

/**
 * SQLite's date and time functions, with the logic that makes a call independent of the node's
 * clock and time zone.
 *
 * <p>Source: sqlite.org/lang_datefunc.html and {@code date.c} of SQLite 3.54.
 */
public enum DateFunction {
  DATE("date", 0),
  TIME("time", 0),
  DATETIME("datetime", 0),
  JULIANDAY("julianday", 0),
  UNIXEPOCH("unixepoch", 0),
  STRFTIME("strftime", 1),
  TIMEDIFF("timediff", 0);

  private final String sqlName;
  private final int timeValueIndex;

  DateFunction(String sqlName, int timeValueIndex) {
    this.sqlName = sqlName;
    this.timeValueIndex = timeValueIndex;
  }

  /** Returns the function with this SQL name, or null. */
  public static DateFunction named(String name) {
    return Arrays.stream(values())
        .filter(each -> SqlNames.same(each.sqlName, name))
        .findAny()
        .orElse(null);
  }

  /** Whether the argument at this index is a time value. */
  public boolean takesTime(int argument) {
    return this == TIMEDIFF || argument == timeValueIndex;
  }

  public String sqlName() {
    return sqlName;
  }

  /** Returns the function's number of arguments, or -1 if it is variadic. */
  int argumentCount() {
    return this == TIMEDIFF ? 2 : -1;
  }

  /** Whether a call with this many arguments omits the time value, which then defaults to 'now'. */
  public boolean isImplicitlyNow(int arguments) {
    return this != TIMEDIFF && arguments <= timeValueIndex;
  }

  /**
   * Whether this function treats the argument at the given index as a date modifier, such as {@code
   * '+1 day'} or {@code 'localtime'}.
   */
  public boolean takesModifier(int argument) {
    return this != TIMEDIFF && argument > timeValueIndex;
  }

  /**
   * Whether a call of this function depends on the clock or the time zone if it gets {@code
   * literal} as the argument at the given index.
   *
   * @param literal a string literal in lower case
   * @param present the strings that mean the current time, such as 'now'
   * @param place the modifiers that use the time zone, such as 'localtime'
   */
  public boolean dependsOnEnvironment(
      int argument, String literal, Set<String> present, Set<String> place) {
    if (this == TIMEDIFF) {
      return present.contains(literal);
    }
    return argument == timeValueIndex
        ? present.contains(literal)
        : argument > timeValueIndex && place.contains(literal);
  }

  /**
   * Returns equivalent arguments in which 'now' is replaced by {@code isoNow} and time zone
   * modifiers by fixed offsets.
   *
   * @param arguments values of type Long, Double, String, byte[] or null
   * @param offsets maps an epoch second to the client's UTC offset in seconds; null for UTC
   */
  Object[] withoutEnvironment(
      Object[] arguments, String isoNow, LongToIntFunction offsets, PlainSqlite plain)
      throws SQLException {
    if (this == TIMEDIFF) {
      return new Object[] {timeValue(arguments[0], isoNow), timeValue(arguments[1], isoNow)};
    }
    if (arguments.length < timeValueIndex) {
      return arguments;
    }
    if (arguments.length == timeValueIndex) {
      Object[] pure = Arrays.copyOf(arguments, arguments.length + 1);
      pure[timeValueIndex] = isoNow;
      return pure;
    }
    Object time = arguments[timeValueIndex];
    Object pureTime = timeValue(time, isoNow);
    ZoneModifiers modifiers =
        new ZoneModifiers(
            isPresent(time) ? null : time,
            isSubsecond(time),
            offsets == null ? null : new ClientOffset(offsets, plain, pureTime));
    for (int i = timeValueIndex + 1; i < arguments.length; i++) {
      modifiers.add(arguments[i]);
    }
    List<Object> pure = new ArrayList<>(Arrays.asList(arguments).subList(0, timeValueIndex));
    pure.add(pureTime);
    pure.addAll(modifiers.toList());
    return pure.toArray();
  }

  /** Whether a time value means the current time, as {@code 'now'} does. */
  public static boolean isPresent(Object value) {
    return isText(value, "now") || isSubsecond(value);
  }

  /**
   * Whether a call is {@code datetime('now', 'subsec', 'subsecond')}, or the same of {@code time}.
   * SQLite ignores the repeated modifier. The standard mode writes it to ask for microseconds.
   */
  boolean asksForMicros(Object[] arguments) {
    return (this == DATETIME || this == TIME)
        && Arrays.equals(arguments, new Object[] {"now", "subsec", "subsecond"});
  }

  private static Object timeValue(Object value, String isoNow) {
    return isPresent(value) ? isoNow : value;
  }

  static boolean isSubsecond(Object value) {
    return isText(value, "subsec") || isText(value, "subsecond");
  }

  /**
   * Whether an SQL string or blob equals {@code lowerCase}, ignoring ASCII case. As in C, the value
   * ends at its first NUL character.
   */
  static boolean isText(Object value, String lowerCase) {
    if (value instanceof String text) {
      return isText(text, lowerCase);
    }
    return value instanceof byte[] blob
        && startsText(blob, lowerCase)
        && (blob.length == lowerCase.length() || blob[lowerCase.length()] == 0);
  }

  private static boolean isText(String text, String lowerCase) {
    int length = lowerCase.length();
    return startsText(text, lowerCase) && (text.length() == length || text.charAt(length) == 0);
  }

  /** Whether a text or blob starts with the prefix, ignoring ASCII case. */
  static boolean startsText(Object value, String lowerCase) {
    if (value instanceof String text) {
      return startsText(text, lowerCase);
    }
    return value instanceof byte[] blob
        && blob.length >= lowerCase.length()
        && startsText(
            new String(blob, 0, lowerCase.length(), StandardCharsets.ISO_8859_1), lowerCase);
  }

  private static boolean startsText(String text, String lowerCase) {
    int length = lowerCase.length();
    if (text.length() < length) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      char c = text.charAt(i);
      char lower = c >= 'A' && c <= 'Z' ? (char) (c + 'a' - 'A') : c;
      if (lower != lowerCase.charAt(i)) {
        return false;
      }
    }
    return true;
  }
}
