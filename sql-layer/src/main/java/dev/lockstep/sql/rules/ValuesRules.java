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
import java.util.stream.IntStream;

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

  /**
   * Checks the exact text that SQLite is about to compile: a rewrite can change which rows merge.
   */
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
    int endOfMerging = endOfMerging();
    return IntStream.range(0, closing.length)
        .filter(i -> shape.word(i).equals("VALUES"))
        .map(i -> depthOfClause(i, endOfMerging))
        .sum();
  }

  /** SQLite merges no rows in stored SQL, or after the start of a common table expression. */
  private int endOfMerging() {
    if (shape.word(0).equals("CREATE") && Set.of("VIEW", "TRIGGER").contains(shape.word(1))) {
      return 0;
    }
    return IntStream.range(0, closing.length)
        .filter(i -> shape.word(i).equals("WITH") && !isWithTimeZone(i))
        .findFirst()
        .orElse(closing.length);
  }

  private boolean isWithTimeZone(int with) {
    int time = shape.word(with + 1).equals("LOCAL") ? with + 2 : with + 1;
    return shape.word(time).equals("TIME") && shape.word(time + 1).equals("ZONE");
  }

  private int depthOfClause(int keyword, int endOfMerging) {
    int terms = 0;
    boolean hasMerged = false;
    boolean termTakesRows = false;
    int next = keyword;
    for (int rows = shape.rowsOfValues(keyword, closing); rows > 0; rows--) {
      int row = next + 1;
      boolean canMerge = row < endOfMerging && isConstant(row);
      if (canMerge && IntStream.range(row + 1, closing[row]).anyMatch(this::isRowValueInList)) {
        // Precedence decides whether this row is constant, so assume the worst of both cases.
        terms++;
        hasMerged = true;
        termTakesRows = false;
      } else if (canMerge && termTakesRows) {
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
      boolean inTable = shape.word(i).equals("IN") && !shape.isSymbol(i + 1, '(');
      if (inTable || (isName && !inTypeName && !isNameInConstant(i))) {
        return false;
      }
    }
    return true;
  }

  /** Whether {@code (a, b) IN (…)} begins here. SQLite turns its list into a subquery. */
  private boolean isRowValueInList(int open) {
    if (!shape.isSymbol(open, '(')
        || shape.word(open - 1).equals("IN")
        || isDeterministicCall(open - 1)) {
      return false;
    }
    int in = closing[open] + (shape.word(closing[open] + 1).equals("NOT") ? 2 : 1);
    if (!shape.word(in).equals("IN") || shape.isSymbol(in + 2, ')')) {
      return false;
    }
    int first = open + 1;
    while (shape.isSymbol(first, '(') && shape.isSymbol(closing[first] + 1, ')')) {
      first++;
    }
    return shape.isSymbol(endOfValue(first), ',');
  }

  private boolean isNameInConstant(int index) {
    return WORDS_OF_CONSTANTS.contains(shape.word(index))
        || shape.word(index).equals("COLLATE")
        || shape.word(index - 1).equals("COLLATE")
        || isNationalPrefix(index)
        || (shape.isSymbol(index + 1, '(') && isDeterministicCall(index));
  }

  /** SQLite cannot parse {@code N'text'}. It is checked again after its translation. */
  private boolean isNationalPrefix(int index) {
    return shape.word(index).equals("N")
        && shape.tokens().get(index + 1).type() == SqlToken.Type.STRING;
  }

  private boolean isDeterministicCall(int index) {
    String name = SqlNames.lower(shape.text(index));
    boolean isAggregate =
        (name.equals("min") || name.equals("max")) && !shape.isSymbol(endOfValue(index + 2), ',');
    return deterministicFunctions.contains(name) && !isAggregate;
  }

  /** Returns the index of the comma or parenthesis that ends a value in a list. */
  private int endOfValue(int first) {
    int i = first;
    while (i < closing.length && !shape.isSymbol(i, ',') && !shape.isSymbol(i, ')')) {
      i = shape.isSymbol(i, '(') ? closing[i] + 1 : i + 1;
    }
    return i;
  }

  /** Whether one of a constant row's values is a CAST, apart from parentheses and a collation. */
  private boolean hasAffinity(int row) {
    for (int first = row + 1; first < closing[row]; first = endOfValue(first) + 1) {
      if (isCast(first, endOfValue(first) - 1)) {
        return true;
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
