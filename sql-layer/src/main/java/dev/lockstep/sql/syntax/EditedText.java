package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.Span;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * An SQL string with pending replacements. Spans always refer to the original string. A replacement
 * supersedes earlier replacements inside its span, which allows rewriting a syntax tree bottom-up.
 */
public final class EditedText {
  private record Replacement(int end, String text) {}

  private final String original;
  private final NavigableMap<Integer, Replacement> replacements = new TreeMap<>();

  /** The characters that need no space beside a replacement. */
  private final String separators;

  public EditedText(String original) {
    this(original, "(),;=<>+*/|");
  }

  private EditedText(String original, String separators) {
    this.original = original;
    this.separators = separators;
  }

  /**
   * Returns a text whose replacements begin and end with names, so no operator merges with them.
   */
  public static EditedText ofNames(String original) {
    return new EditedText(original, "(),;=<>+*/|.-:%!~&^#@[]");
  }

  public String original(Span span) {
    return original.substring(span.start(), span.end());
  }

  /** Returns a character of the original text. */
  public char charAt(int offset) {
    return original.charAt(offset);
  }

  public void replace(Span span, String text) {
    replacements.subMap(span.start(), span.end()).clear();
    if (!text.equals(original(span))) {
      replacements.put(span.start(), new Replacement(span.end(), text));
    }
  }

  /** Returns the SQL of a span, with all replacements inside the span applied. */
  public String current(Span span) {
    StringBuilder text = new StringBuilder();
    int position = span.start();
    for (Map.Entry<Integer, Replacement> entry :
        replacements.subMap(span.start(), span.end()).entrySet()) {
      append(text, original.substring(position, entry.getKey()));
      append(text, entry.getValue().text());
      position = entry.getValue().end();
    }
    append(text, original.substring(position, span.end()));
    return text.toString();
  }

  /** Returns the whole SQL string with all replacements applied. */
  public String current() {
    return replacements.isEmpty() ? original : current(new Span(0, original.length()));
  }

  /**
   * Appends a piece of SQL. Inserts a space first if two tokens would otherwise merge, as when
   * {@code (a)*b} is replaced in {@code WHERE(a)*b}.
   */
  private void append(StringBuilder text, String part) {
    if (!text.isEmpty()
        && !part.isEmpty()
        && mayMerge(text.charAt(text.length() - 1))
        && mayMerge(part.charAt(0))) {
      text.append(' ');
    }
    text.append(part);
  }

  private boolean mayMerge(char c) {
    return c > ' ' && separators.indexOf(c) < 0;
  }
}
