package dev.lockstep.sql.resolve;

import dev.lockstep.sql.syntax.text.Words;

/**
 * Overwrites with blanks what later stages handle outside the parser: the options of EXPLAIN, CALL,
 * the names of arguments, the star of a whole row, and some clauses of temporary tables. All other
 * tokens keep their places.
 */
final class ParsableText {
  private static final String[] EXPLAINED = {
    "SELECT",
    "VALUES",
    "TABLE",
    "WITH",
    "INSERT",
    "REPLACE",
    "UPDATE",
    "DELETE",
    "MERGE",
    "CREATE",
    "ALTER",
    "DROP",
    "COMMENT",
    "TRUNCATE",
    "CALL",
    "DO",
    "GRANT",
    "REVOKE",
    "PRAGMA"
  };

  private final Words words;
  private final StringBuilder text;

  /** The first token of the statement proper. */
  final int first;

  ParsableText(Words words) {
    this.words = words;
    this.text = new StringBuilder(words.sql());
    int at = 0;
    if (words.are(0, "EXPLAIN")) {
      while (at < words.size() && !words.isOneOf(at, EXPLAINED)) {
        at++;
      }
      while (at > 1 && at < words.size() && words.isSymbol(at - 1, '(')) {
        at--;
      }
    }
    first = at;
    blank(0, isCall() ? first + 1 : first);
    for (int i = first + 1; i < words.size(); i++) {
      if (words.isSymbol(i, '.') && words.isSymbol(i + 1, '*')) {
        blank(i, i + 2);
      } else if (isNameOfArgument(i)) {
        blank(i, i + 3);
      } else if (words.are(first, "CREATE") && words.are(i, "ON", "COMMIT")) {
        blank(i, Math.min(words.size(), i + (words.are(i + 2, "DROP") ? 3 : 4)));
      }
    }
    for (int i = first + 1; i <= first + 4 && words.are(first, "CREATE"); i++) {
      if (words.isOneOf(i, "TEMP", "TEMPORARY") && words.isOneOf(i + 1, "TABLE", "VIEW")) {
        blank(first + 1, i);
      }
    }
  }

  /** Whether the text is now the expression of a CALL. */
  boolean isCall() {
    return words.are(first, "CALL");
  }

  private boolean isNameOfArgument(int at) {
    return (words.isSymbol(at - 1, '(') || words.isSymbol(at - 1, ','))
        && ((words.isSymbol(at + 1, '=') && words.isSymbol(at + 2, '>'))
            || (words.isSymbol(at + 1, ':') && words.isSymbol(at + 2, '=')));
  }

  private void blank(int begin, int end) {
    for (int i = begin; i < end; i++) {
      for (int at = words.tokens().get(i).start(); at < words.tokens().get(i).end(); at++) {
        text.setCharAt(at, ' ');
      }
    }
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
