package dev.lockstep.sql.syntax.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Splits an SQL string into statements. Every SQL string must be split, because sqlite-jdbc
 * prepares only the first statement and silently ignores the rest.
 */
public final class StatementSplitter {
  private final String text;
  private final List<String> statements = new ArrayList<>();
  private final List<Integer> starts = new ArrayList<>();
  private int start = -1;
  private int end;
  private int ended;

  private StatementSplitter(String text) {
    this.text = text;
  }

  /**
   * Returns the statements in order, without semicolons and surrounding comments. A comment alone
   * is not a statement.
   */
  public static List<String> split(String text) {
    return new StatementSplitter(text).split(new ClientTokens(text)::next);
  }

  /** Like {@link #split}, by SQLite's rules alone, to which a dollar quote is a parameter. */
  public static List<String> splitAsSqlite(String text) {
    return new StatementSplitter(text).split(new SqlTokens(text)::next);
  }

  /**
   * Returns the length of the text through the last statement-ending semicolon, or 0 if there is
   * none. The remainder may be incomplete input.
   */
  public static int endedLength(String text) {
    StatementSplitter splitter = new StatementSplitter(text);
    splitter.split(new ClientTokens(text, true)::next);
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
    splitter.split(new ClientTokens(text)::next);
    return splitter.starts;
  }

  private List<String> split(Supplier<SqlToken> tokens) {
    StatementBoundary boundary = new StatementBoundary();
    for (SqlToken token = tokens.get(); token != null; token = tokens.get()) {
      if (!boundary.endsAt(token, text)) {
        start = start < 0 ? token.start() : start;
        end = token.end();
      } else {
        endStatement();
        ended = token.end();
      }
    }
    endStatement();
    return statements;
  }

  private void endStatement() {
    if (start >= 0) {
      statements.add(text.substring(start, end));
      starts.add(start);
    }
    start = -1;
  }
}
