package dev.lockstep.sql.rules;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;

/**
 * Refuses statements that would crash SQLite's compiler. In a SELECT with a window function, the
 * compiler recurses once for each row of VALUES that a subquery among the results or sort keys
 * reads. Too many rows overflow the native stack, which ends the process.
 */
public final class WindowRules {
  /** The most rows that fit safely in a stack of 1 MiB, the JVM's default. */
  static final int ROWS_MAX = 10_000;

  /** SQLite also builds a SELECT for UPDATE … FROM, and for UPDATE or DELETE with ORDER BY. */
  private static final Set<String> SELECT_KEYWORDS = Set.of("SELECT", "VALUES", "UPDATE", "DELETE");

  /** What has been read of one SELECT. */
  private static final class Select {
    final int depth;
    boolean inResultsOrSortKeys = true;
    boolean hasWindow;
    boolean hasSubquery;

    Select(int depth) {
      this.depth = depth;
    }
  }

  private WindowRules() {}

  public static void check(StatementShape shape, Connection connection)
      throws StatementException, SQLException {
    if (overflows(shape, connection)) {
      throw Refusal.of(
          SqlState.STATEMENT_TOO_COMPLEX,
          "VALUES may have at most "
              + ROWS_MAX
              + " rows in all, views included, if a SELECT computes both a window function and a"
              + " subquery; move the subquery into FROM");
    }
  }

  /** Whether the statement overflows the stack, or makes a stored view or trigger do so. */
  private static boolean overflows(StatementShape shape, Connection connection)
      throws SQLException {
    boolean createsView = shape.word(0).equals("CREATE") && shape.word(1).equals("VIEW");
    boolean hasWindow = hasSubqueryBesideWindow(shape);
    if (!createsView && !hasWindow) {
      return false;
    }
    StoredQueries stored = new StoredQueries(connection);
    if (stored.withViews(shape).stream().mapToInt(WindowRules::totalRows).sum() <= ROWS_MAX) {
      return false;
    }
    return hasWindow
        || stored.readersOf(TextRules.definedName(shape)).stream()
            .anyMatch(WindowRules::hasSubqueryBesideWindow);
  }

  /** Counts the rows of all VALUES clauses, because a row of one clause may read another. */
  private static int totalRows(StatementShape shape) {
    int[] closing = shape.endsOfParentheses();
    int rows = 0;
    for (int i = 0; i < closing.length; i++) {
      if (shape.word(i).equals("VALUES")) {
        rows += shape.rowsOfValues(i, closing);
      }
    }
    return rows;
  }

  private static boolean hasSubqueryBesideWindow(StatementShape shape) {
    if (shape.tokens().stream().noneMatch(token -> token.isWord(shape.sql(), "OVER"))) {
      return false;
    }
    Deque<Select> open = new ArrayDeque<>();
    int depth = 0;
    for (int i = 0; i < shape.tokens().size(); i++) {
      String word = shape.word(i);
      boolean begins = SELECT_KEYWORDS.contains(word);
      depth += shape.isSymbol(i, '(') ? 1 : shape.isSymbol(i, ')') ? -1 : 0;
      if (!open.isEmpty() && open.peek().depth > (begins ? depth - 1 : depth)) {
        open.pop();
      }
      Select select = open.peek();
      if (select != null) {
        boolean inTable = word.equals("IN") && !shape.isSymbol(i + 1, '(');
        select.hasSubquery |= select.inResultsOrSortKeys && (begins || inTable);
        select.hasWindow |= word.equals("OVER");
        if (select.hasSubquery && select.hasWindow) {
          return true;
        }
        if (select.depth == depth) {
          select.inResultsOrSortKeys &=
              !word.equals("FROM") || shape.word(i - 1).equals("DISTINCT");
          select.inResultsOrSortKeys |= word.equals("ORDER");
        }
      }
      if (begins) {
        open.push(new Select(depth));
      }
    }
    return false;
  }
}
