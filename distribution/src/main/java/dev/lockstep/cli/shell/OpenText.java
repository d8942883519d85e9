package dev.lockstep.cli.shell;

/**
 * Follows a text line by line and tells where a statement may end, so that a long one is not read
 * anew with each of its lines. Knows literals, quoted names, comments, and that a trigger ends at
 * {@code ; END ;}.
 */
final class OpenText {
  private static final String TRIGGER_END = "END";

  /** What closes the literal, name or block comment in progress; 0 outside of them. */
  private char closing;

  /** The beginning of what stands behind the last semicolon, without blanks and comments. */
  private final StringBuilder piece = new StringBuilder();

  private boolean begun;
  private boolean trigger;

  /** Whether nothing has begun but comments that are closed. */
  boolean isBetweenStatements() {
    return closing == 0 && !begun;
  }

  /** A semicolon that might have ended the statement did not: only a trigger has such ones. */
  void goesOn() {
    trigger = true;
  }

  /**
   * Reads on.
   *
   * @param text whole lines
   * @return whether the statement may have ended
   */
  boolean read(CharSequence text) {
    boolean mayEnd = false;
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      char after = i + 1 < text.length() ? text.charAt(i + 1) : 0;
      if (closing == '*') {
        if (next == '*' && after == '/') {
          closing = 0;
          i++;
        }
      } else if (closing != 0) {
        closing = next == closing ? 0 : closing;
      } else if (next == '-' && after == '-') {
        closing = '\n';
      } else if (next == '/' && after == '*') {
        closing = '*';
        i++;
      } else if (next == ';') {
        mayEnd |= !trigger || piece.toString().equalsIgnoreCase(TRIGGER_END);
        piece.setLength(0);
      } else if (!Character.isWhitespace(next) && next != '\ufeff') {
        begin(next);
      }
    }
    return mayEnd;
  }

  private void begin(char next) {
    begun = true;
    if (piece.length() <= TRIGGER_END.length()) {
      piece.append(next);
    }
    if (next == '\'' || next == '"' || next == '`') {
      closing = next;
    } else if (next == '[') {
      closing = ']';
    }
  }
}
