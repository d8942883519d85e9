package dev.lockstep.sql.rules;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;

/**
 * Refuses VALUES clauses that would overflow the native stack, which ends the process.
 *
 * <p>SQLite turns the rows into the terms of a UNION ALL, without its usual limit. It merges
 * consecutive constant rows into one term (see {@code sqlite3MultiValues}). If it has merged any
 * rows, or if a UNION ALL follows, it recurses once for each term. Otherwise it uses a loop.
 */
public final class ValuesRules {
  /** A term takes 1,400 bytes, so this many fit into the 16 MiB of a node's threads. */
  static final int TERMS_MAX = 10_000;

  private static final Set<String> WORDS_OF_CONSTANTS =
      Set.of(
          ("NULL TRUE FALSE AND OR NOT IS DISTINCT FROM ISNULL NOTNULL IN BETWEEN LIKE GLOB ESCAPE"
                  + " CASE WHEN THEN ELSE END CAST")
              .split(" "));

  /** The flag 2048 is SQLITE_DETERMINISTIC. */
  private static final String DETERMINISTIC_FUNCTIONS =
      "SELECT name FROM temp.pragma_function_list WHERE type = 's'"
          + " GROUP BY name HAVING min(flags & 2048)";

  private final StatementShape shape;
  private final int[] closing;
  private final Set<String> deterministicFunctions = new HashSet<>();

  private ValuesRules(StatementShape shape, Connection connection) throws SQLException {
    this.shape = shape;
    this.closing = shape.endsOfParentheses();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(DETERMINISTIC_FUNCTIONS)) {
      while (rows.next()) {
        deterministicFunctions.add(SqlNames.lower(rows.getString(1)));
      }
    }
  }

  public static void check(StatementShape shape, Connection connection)
      throws StatementException, SQLException {
    if (shape.tokens().size() > TERMS_MAX
        && new ValuesRules(shape, connection).depth() > TERMS_MAX) {
      throw Refusal.of(
          SqlState.STATEMENT_TOO_COMPLEX,
          "VALUES has too many rows: it mixes constant and computed rows, or precedes UNION ALL;"
              + " send at most "
              + TERMS_MAX
              + " rows in each statement");
    }
  }

  /** Adds up all VALUES clauses, because a row of one clause may read another. */
  private int depth() {
    // SQLite merges no rows in stored SQL, or after a WITH.
    boolean merges = !(shape.word(1).equals("VIEW") || shape.word(1).equals("TRIGGER"));
    int depth = 0;
    for (int i = 0; i < closing.length; i++) {
      String word = shape.word(i);
      merges &= !word.equals("WITH");
      if (word.equals("VALUES")) {
        depth += depthOfClause(i, merges);
      }
    }
    return depth;
  }

  private int depthOfClause(int keyword, boolean merges) {
    int terms = 0;
    boolean hasMerged = false;
    boolean termTakesRows = false;
    int next = keyword;
    for (int rows = shape.rowsOfValues(keyword, closing); rows > 0; rows--) {
      int row = next + 1;
      boolean canMerge = merges && isConstant(row);
      if (canMerge && termTakesRows) {
        hasMerged = true;
      } else {
        terms++;
        termTakesRows = canMerge && !hasAffinity(row);
      }
      next = closing[row] + 1;
    }
    boolean precedesUnionAll =
        shape.word(next).equals("UNION") && shape.word(next + 1).equals("ALL");
    return hasMerged || precedesUnionAll ? terms : 0;
  }

  /** Whether the row has only literals, parameters, operators and deterministic functions. */
  private boolean isConstant(int row) {
    boolean inTypeName = false;
    for (int i = row + 1; i < closing[row]; i++) {
      SqlToken.Type type = shape.tokens().get(i).type();
      boolean isName = type == SqlToken.Type.WORD || type == SqlToken.Type.QUOTED;
      inTypeName = isName && (inTypeName || shape.word(i).equals("AS"));
      if (isName && !inTypeName && !isNameInConstant(i)) {
        return false;
      }
    }
    return true;
  }

  private boolean isNameInConstant(int index) {
    return WORDS_OF_CONSTANTS.contains(shape.word(index))
        || shape.word(index).equals("COLLATE")
        || shape.word(index - 1).equals("COLLATE")
        || (shape.isSymbol(index + 1, '(')
            && deterministicFunctions.contains(SqlNames.lower(shape.text(index))));
  }

  /** Whether one of a constant row's values is a CAST, apart from parentheses and a collation. */
  private boolean hasAffinity(int row) {
    int first = row + 1;
    for (int i = first; i <= closing[row]; i = Math.max(i, closing[i]) + 1) {
      if (i == closing[row] || shape.isSymbol(i, ',')) {
        if (isCast(first, i - 1)) {
          return true;
        }
        first = i + 1;
      }
    }
    return false;
  }

  private boolean isCast(int from, int to) {
    int first = from;
    int last = to;
    while (first < last) {
      if (shape.word(last - 1).equals("COLLATE")) {
        last -= 2;
      } else if (closing[first] == last) {
        first++;
        last--;
      } else {
        return shape.word(first).equals("CAST") && closing[first + 1] == last;
      }
    }
    return false;
  }
}
