package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.protocol.StatementCall;
import java.sql.SQLException;

/**
 * Retries an autocommit DDL statement with {@code IF [NOT] EXISTS} after a race with another
 * client's schema change.
 *
 * <p>For example, SQLite has no {@code ADD COLUMN IF NOT EXISTS}. The leader emulates it: it checks
 * for the column first, and then appends the statement to the Raft log. If another client adds the
 * column in between, the statement fails without effect. A retry sees the new column.
 *
 * <p>The driver must do the retry, because the retry needs a new sequence number in the client's
 * session.
 */
final class ConditionalDefinitions {
  /** The SQLSTATE class of errors such as "duplicate column name" and "no such table". */
  private static final String NAME_ERRORS = "42";

  private static final int ATTEMPTS_MAX = 10;

  /** One attempt to execute the request. */
  interface Attempt<T> {
    T run() throws SQLException;
  }

  private ConditionalDefinitions() {}

  /**
   * Runs the request, and retries it if its error may be due to another client's concurrent schema
   * change. Gives up when the same error occurs twice in a row, or after the maximum number of
   * attempts.
   */
  static <T> T run(ExecutionRequest request, Attempt<T> attempt) throws SQLException {
    String lastError = "";
    for (int attempts = 1; ; attempts++) {
      try {
        return attempt.run();
      } catch (SQLException e) {
        if (!mayBeOutdated(request, e)
            || lastError.equals(e.getMessage())
            || attempts == ATTEMPTS_MAX) {
          throw e;
        }
        lastError = String.valueOf(e.getMessage());
      }
    }
  }

  private static boolean mayBeOutdated(ExecutionRequest request, SQLException failure) {
    return String.valueOf(failure.getSQLState()).startsWith(NAME_ERRORS)
        && request.calls().stream()
            .map(StatementCall::sql)
            .map(SqlTraits::of)
            .anyMatch(SqlTraits::isConditional);
  }
}
