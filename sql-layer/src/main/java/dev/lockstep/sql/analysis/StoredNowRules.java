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
 * Refuses to insert a value such as {@code 'now'} where an index, constraint or generated column
 * would read the value as the current time, as with an index on {@code date(x)}. Only SQLite's
 * built-in date functions detect this case, so the INSERT is tried with those functions on an empty
 * schema copy. The check covers literals, but not parameters or values read from rows.
 *
 * <p>Few statements insert such a string. Inspecting the bytecode would not be enough, because
 * SQLite omits CHECK constraints when compiling on a read-only connection.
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
   * Throws if the INSERT stores a literal such as {@code 'now'} that an index, constraint or
   * generated column would read as the current time. The INSERT must be known to compile.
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
      // Ignore all other errors: they depend on the stored rows, and the schema copy has no rows.
      if (failure.error().message().contains(REFUSED)) {
        throw Refusal.of(Refusal.INVALID_DEFINITION, failure.error().message());
      }
    }
  }

  /**
   * Whether a literal such as {@code 'now'} occurs other than as an argument of a date function.
   */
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
