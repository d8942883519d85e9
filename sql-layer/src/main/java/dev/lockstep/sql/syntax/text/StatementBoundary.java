package dev.lockstep.sql.syntax.text;

/**
 * Finds the ends of statements in a sequence of tokens.
 *
 * <p>The rules are those of SQLite's {@code sqlite3_complete()}: a semicolon ends a statement, but
 * CREATE TRIGGER ends only at {@code ; END ;}. The END of a CASE never follows a semicolon. A
 * trigger of PostgreSQL, which has EXECUTE and no BEGIN, ends like any other statement. A routine
 * with BEGIN ATOMIC ends like a trigger of SQLite.
 */
public final class StatementBoundary {
  private int words;
  private boolean create;
  private boolean trigger;
  private boolean begins;
  private boolean executes;
  private boolean afterSemicolon;
  private boolean afterEnd;
  private boolean beforeKind;
  private boolean routine;
  private boolean afterBegin;

  /** Takes the next token, and returns whether it is a semicolon that ends a statement. */
  public boolean endsAt(SqlToken token, String text) {
    if (!token.isSymbol(text, ';')) {
      afterEnd = trigger && afterSemicolon && token.isWord(text, "END");
      afterSemicolon = false;
      begins |= trigger && token.isWord(text, "BEGIN");
      executes |= trigger && token.isWord(text, "EXECUTE");
      recogniseTrigger(token, text);
      recogniseAtomicBody(token, text);
      return false;
    } else if (trigger && !afterEnd && (begins || !executes)) {
      afterSemicolon = true;
      return false;
    }
    words = 0;
    create = false;
    trigger = false;
    begins = false;
    executes = false;
    routine = false;
    afterEnd = false;
    return true;
  }

  private void recogniseAtomicBody(SqlToken token, String text) {
    if (afterBegin && token.isWord(text, "ATOMIC")) {
      trigger = true;
      begins = true;
      // The body may be empty.
      afterSemicolon = true;
    }
    routine |= beforeKind && (token.isWord(text, "FUNCTION") || token.isWord(text, "PROCEDURE"));
    beforeKind =
        create
            && (words == 4
                || (beforeKind && (token.isWord(text, "OR") || token.isWord(text, "REPLACE"))));
    afterBegin = routine && token.isWord(text, "BEGIN");
  }

  /** Whether the next token will be the first of a statement. */
  public boolean isBetweenStatements() {
    return words == 0;
  }

  /**
   * Tracks whether the statement starts with {@code [EXPLAIN [QUERY PLAN | LOCKSTEP]] CREATE [TEMP
   * | TEMPORARY] TRIGGER}.
   */
  private void recogniseTrigger(SqlToken token, String text) {
    boolean explain =
        !create
            && ((words == 0 && token.isWord(text, "EXPLAIN"))
                || (words == 1 && token.isWord(text, "QUERY"))
                || (words == 1 && token.isWord(text, "LOCKSTEP"))
                || (words == 2 && token.isWord(text, "PLAN")));
    if (explain) {
      words++;
    } else if (!create && words <= 3) {
      create = token.isWord(text, "CREATE");
      words = create ? 4 : Integer.MAX_VALUE;
    } else if (create && words == 4) {
      boolean temporary = token.isWord(text, "TEMP") || token.isWord(text, "TEMPORARY");
      trigger = token.isWord(text, "TRIGGER");
      words = temporary ? 4 : Integer.MAX_VALUE;
    }
  }
}
