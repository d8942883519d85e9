package dev.lockstep.sql.text;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits an SQL string into statements. Every SQL string must be split, because sqlite-jdbc
 * prepares only the first statement and silently ignores the rest.
 *
 * <p>The rules are those of SQLite's {@code sqlite3_complete()}: a semicolon ends a statement, but
 * CREATE TRIGGER ends only at {@code ; END ;}. The END of a CASE never follows a semicolon.
 */
public final class StatementSplitter {
  private final String text;
  private final List<String> statements = new ArrayList<>();
  private final List<Integer> starts = new ArrayList<>();
  private int start = -1;
  private int end;
  private int ended;
  private int words;
  private boolean create;
  private boolean trigger;
  private boolean afterSemicolon;
  private boolean afterEnd;

  private StatementSplitter(String text) {
    this.text = text;
  }

  /**
   * Returns the statements in order, without semicolons and surrounding comments. A comment alone
   * is not a statement.
   */
  public static List<String> split(String text) {
    return new StatementSplitter(text).split();
  }

  /**
   * Returns the length of the text through the last statement-ending semicolon, or 0 if there is
   * none. The remainder may be incomplete input.
   */
  public static int endedLength(String text) {
    StatementSplitter splitter = new StatementSplitter(text);
    splitter.split();
    return splitter.ended;
  }

  /**
   * Returns the offset in {@code text} at which a statement begins.
   *
   * @param index the statement's position in the result of {@link #split}
   */
  public static int startOf(String text, int index) {
    return startsOf(text).get(index);
  }

  /** Returns the start offset in {@code text} of each statement that {@link #split} finds. */
  public static List<Integer> startsOf(String text) {
    StatementSplitter splitter = new StatementSplitter(text);
    splitter.split();
    return splitter.starts;
  }

  private List<String> split() {
    SqlTokens tokens = new SqlTokens(text);
    for (SqlToken token = tokens.next(); token != null; token = tokens.next()) {
      if (!token.isSymbol(text, ';')) {
        take(token);
      } else if (trigger && !afterEnd) {
        afterSemicolon = true;
        end = token.end();
      } else {
        endStatement();
        ended = token.end();
      }
    }
    endStatement();
    return statements;
  }

  private void take(SqlToken token) {
    if (start < 0) {
      start = token.start();
    }
    end = token.end();
    afterEnd = trigger && afterSemicolon && token.isWord(text, "END");
    afterSemicolon = false;
    recogniseTrigger(token);
  }

  /**
   * Tracks whether the statement starts with {@code [EXPLAIN [QUERY PLAN | LOCKSTEP]] CREATE [TEMP
   * | TEMPORARY] TRIGGER}.
   */
  private void recogniseTrigger(SqlToken token) {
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

  private void endStatement() {
    if (start >= 0) {
      statements.add(text.substring(start, end));
      starts.add(start);
    }
    start = -1;
    words = 0;
    create = false;
    trigger = false;
    afterSemicolon = false;
    afterEnd = false;
  }
}
