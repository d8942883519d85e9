package dev.lockstep.parsers;

import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts what code does that {@link CountedClasses} has loaded: its branches and calls, and the
 * characters that the JDK's own methods look at or copy for it. So the work of a parser is a number
 * that is the same on every machine. For one thread.
 */
public final class Steps {
  private static long count;
  private static long countMax = Long.MAX_VALUE;

  private Steps() {}

  /** More was done than was allowed; where, its stack says. */
  static final class TooManyException extends Error {
    private static final long serialVersionUID = 1L;

    TooManyException(long steps) {
      super("more than " + steps + " steps");
    }
  }

  /**
   * Begins to count.
   *
   * @param max steps after which the code is ended
   */
  static void begin(long max) {
    count = 0;
    countMax = max;
  }

  static long end() {
    countMax = Long.MAX_VALUE;
    return count;
  }

  private static void add(long steps) {
    count += steps;
    if (count > countMax) {
      long max = countMax;
      countMax = Long.MAX_VALUE;
      throw new TooManyException(max);
    }
  }

  // ---- Called by the code that is counted.

  public static void one() {
    add(1);
  }

  /** The JDK has made this text. */
  public static void made(String text) {
    add(text == null ? 0 : text.length());
  }

  // ---- Called instead of the JDK's methods of the same names.

  private static int found(String text, int from, int index) {
    add(index < 0 ? Math.max(0, text.length() - from) : Math.abs(index - from));
    return index;
  }

  public static int indexOf(String text, int character) {
    return found(text, 0, text.indexOf(character));
  }

  public static int indexOf(String text, int character, int from) {
    return found(text, from, text.indexOf(character, from));
  }

  public static int indexOf(String text, String other) {
    return found(text, 0, text.indexOf(other));
  }

  public static int indexOf(String text, String other, int from) {
    return found(text, from, text.indexOf(other, from));
  }

  public static int lastIndexOf(String text, int character) {
    return found(text, text.length(), text.lastIndexOf(character));
  }

  public static boolean contains(String text, CharSequence other) {
    return indexOf(text, other.toString()) >= 0;
  }

  public static boolean isBlank(String text) {
    add(text.length() - text.stripLeading().length());
    return text.isBlank();
  }

  public static String[] split(String text, String by, int limit) {
    add(text.length());
    return text.split(by, limit);
  }

  public static String[] split(String text, String by) {
    return split(text, by, 0);
  }

  public static boolean matches(String text, String pattern) {
    return matcher(Pattern.compile(pattern), text).matches();
  }

  public static StringBuilder append(StringBuilder builder, String text) {
    made(text);
    return builder.append(text);
  }

  public static StringBuilder append(StringBuilder builder, CharSequence text, int from, int to) {
    add(to - from);
    return builder.append(text, from, to);
  }

  public static String replaceAll(String text, String pattern, String with) {
    return matcher(Pattern.compile(pattern), text).replaceAll(with);
  }

  public static String replaceFirst(String text, String pattern, String with) {
    return matcher(Pattern.compile(pattern), text).replaceFirst(with);
  }

  public static StringBuilder delete(StringBuilder builder, int from, int to) {
    add(builder.length() - from);
    return builder.delete(from, to);
  }

  public static Matcher matcher(Pattern pattern, CharSequence text) {
    return pattern.matcher(new CountedText(text));
  }

  public static <T> List<T> copyOf(Collection<? extends T> all) {
    add(all.size());
    return List.copyOf(all);
  }

  /** What a regular expression reads, however often it comes back. */
  private record CountedText(CharSequence text) implements CharSequence {
    @Override
    public int length() {
      return text.length();
    }

    @Override
    public char charAt(int index) {
      add(1);
      return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      add(end - start);
      return text.subSequence(start, end);
    }

    @Override
    public String toString() {
      return text.toString();
    }
  }
}
