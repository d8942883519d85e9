package dev.lockstep.cli.shell;

/**
 * Scans SQL line by line for possible statement ends, so that a long statement is not reparsed
 * after every line. Recognizes literals, quoted names, comments, and the {@code ; END ;} of
 * triggers.
 */
final class StatementEndScanner {
  private static final String TRIGGER_END = "END";

  /** The character that closes the current literal, quoted name or comment; 0 outside these. */
  private char closing;

  /**
   * The first few characters after the last semicolon, without whitespace and comments. Used to
   * recognize the END of a trigger.
   */
  private final StringBuilder piece = new StringBuilder();

  private boolean begun;
  private boolean trigger;

  /** Whether only whitespace and complete comments have been read. */
  boolean isBetweenStatements() {
    return closing == 0 && !begun;
  }

  /** Whether a literal or quoted name is still open. */
  boolean isQuoted() {
    return closing == '\'' || closing == '"' || closing == '`' || closing == ']';
  }

  /**
   * Tells the scanner that the last semicolon did not end the statement. The scanner concludes that
   * it is inside a CREATE TRIGGER, the only statement that continues after a semicolon.
   */
  void goesOn() {
    trigger = true;
  }

  /**
   * Scans more input.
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
