package dev.lockstep.sql.syntax;

/**
 * A part of a statement's text.
 *
 * @param start the index of the first character
 * @param end the index after the last character
 */
public record Span(int start, int end) {
  /** Returns this part of the text. */
  public String in(String text) {
    return text.substring(start, end);
  }

  /** Returns the span from the start of this one to the end of a later one. */
  public Span through(Span last) {
    return new Span(start, last.end);
  }
}
