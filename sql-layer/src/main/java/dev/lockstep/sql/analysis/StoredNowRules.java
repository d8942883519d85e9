package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.error.SqlFailure;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.DateFunction;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Refuses to insert a value that means the present time to an index, a constraint or a generated
 * column, such as the text {@code 'now'} where an index is on {@code date(x)}. SQLite refuses the
 * row by a test inside its own functions of date and time, so they are asked: on an empty copy of
 * the tables. That shows what the statement's text says; of parameters and of rows that are read
 * nothing is known before it runs.
 *
 * <p>Few statements insert such a text. The compiled program cannot tell whether anything reads it:
 * on a read-only connection SQLite leaves CHECK constraints out.
 */
final class StoredNowRules {
  private static final Set<String> PRESENT = Set.of("now", "subsec", "subsecond");

  private static final Set<String> FUNCTIONS =
      Arrays.stream(DateFunction.values())
          .map(DateFunction::sqlName)
          .collect(Collectors.toUnmodifiableSet());

  private static final String REFUSED = "non-deterministic use of ";

  private StoredNowRules() {}

  /**
   * @param shape an INSERT that SQLite can compile
   */
  static void check(Connection connection, StatementShape shape)
      throws StatementException, SQLException {
    if (!insertsPresent(shape)) {
      return;
    }
    try (SchemaCopy copy = SchemaCopy.ofTablesForSqlite(connection)) {
      copy.execute("PRAGMA foreign_keys = OFF");
      copy.execute(shape.sql());
    } catch (SQLException e) {
      SqlFailure failure = SqlErrors.classify(e);
      if (!failure.isStatementError()) {
        throw e;
      }
      // All else depends on the rows that are there.
      if (failure.error().message().contains(REFUSED)) {
        throw Refusal.of(Refusal.INVALID_DEFINITION, failure.error().message());
      }
    }
  }

  /** Whether one of the words stands elsewhere than in the parentheses of a date function. */
  private static boolean insertsPresent(StatementShape shape) {
    Deque<Boolean> inFunction = new ArrayDeque<>();
    for (int i = 0; i < shape.tokens().size(); i++) {
      if (shape.isSymbol(i, '(')) {
        inFunction.push(i > 0 && FUNCTIONS.contains(SqlNames.lower(shape.text(i - 1))));
      } else if (shape.isSymbol(i, ')')) {
        inFunction.poll();
      } else if (shape.tokens().get(i).type() == SqlToken.Type.STRING
          && PRESENT.contains(SqlNames.lower(shape.text(i)))
          && !Boolean.TRUE.equals(inFunction.peek())) {
        return true;
      }
    }
    return false;
  }
}
