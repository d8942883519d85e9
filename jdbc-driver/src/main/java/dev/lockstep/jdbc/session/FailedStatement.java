package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.client.Execution;
import dev.lockstep.jdbc.client.ExecutionRequest;
import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.config.ConnectionSettings;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.StatementResult;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.Arrays;

/**
 * What a failed statement does to the rest of its transaction. A node undoes only that statement.
 * With {@code autosave=never}, the driver also aborts the transaction as PostgreSQL does: it
 * refuses statements and the commit until the application rolls back, if only to a savepoint. Not
 * thread-safe.
 */
final class FailedStatement {
  private final ClusterClient client;
  private final ConnectionSession session;
  private final boolean aborts;

  /** Whether to warn of a commit after a failure, because the application has chosen nothing. */
  private final boolean warns;

  /** The transaction's first error that no rollback has followed, or null. */
  private SQLException failure;

  /** Whether a rollback may discard a change that the application has been told of. */
  private boolean hasChanged;

  /** Tells the connection's transactions apart. */
  private long transaction;

  FailedStatement(ClusterClient client, ConnectionSession session, ConnectionSettings settings) {
    this.client = client;
    this.session = session;
    this.aborts = settings.get(ConnectionProperty.AUTOSAVE);
    this.warns = !aborts && !settings.isSet(ConnectionProperty.AUTOSAVE);
  }

  /** Returns a number that changes whenever a transaction ends. */
  long transaction() {
    return transaction;
  }

  /** Records that a statement of the current transaction has failed. */
  void record(SQLException error) {
    if (!aborts && !client.isTransactionAlive()) {
      // Nothing is left of the transaction, so no part of it can commit.
      failure = null;
    } else if (failure == null) {
      failure = error;
      if (aborts && !session.hasSavepoint()) {
        releaseLocks(error);
      }
    }
  }

  /** Rolls back at once, so that nobody waits for a transaction that can never commit. */
  private void releaseLocks(SQLException error) {
    try {
      session.end(false, () -> client.requireRollback(error));
    } catch (SQLException e) {
      error.addSuppressed(e);
    }
  }

  boolean hasAborted() {
    return aborts && failure != null;
  }

  /** Throws 25P02 if the transaction is aborted, unless the request ends it or rolls back. */
  void check(ExecutionRequest request) throws SQLException {
    if (hasAborted() && !commitsOrRollsBack(request)) {
      throw DriverSqlState.TRANSACTION_ABORTED.exception(
          "current transaction is aborted, commands ignored until end of transaction block; roll"
              + " back first. It was aborted because of: "
              + failure.getMessage(),
          failure);
    }
  }

  /** Follows a request of the transaction that a node has executed. */
  void executed(ExecutionRequest request, Execution execution) {
    hasChanged = hasChanged || (aborts && mayHaveChanged(request, execution));
    // The only commit or rollback that a node executes in a transaction is ROLLBACK TO.
    if (failure != null && commitsOrRollsBack(request)) {
      failure = null;
    }
  }

  private static boolean mayHaveChanged(ExecutionRequest request, Execution execution) {
    SqlTraits first = SqlTraits.of(request.calls().get(0).sql());
    if (request.calls().size() > 1 || execution.results().size() != 1) {
      return true;
    } else if (first.isSelect()) {
      return execution.wrote();
    } else if (first.beginsWithChange()) {
      StatementResult result = execution.results().get(0);
      return Arrays.stream(result.updateCounts()).anyMatch(count -> count != 0)
          || (result.rows() != null && result.rows().batch().rowCount() > 0);
    }
    return !first.concernsSavepoint();
  }

  private static boolean commitsOrRollsBack(ExecutionRequest request) {
    return SqlTraits.of(request.calls().get(0).sql()).commitsOrRollsBack();
  }

  /**
   * Returns the error for a commit of an aborted transaction, or null if its rollback loses
   * nothing. pgjdbc never reports one, and libraries rely on that when they try a statement and
   * commit: the lock registry of Spring Integration after a duplicate key, and Camel after a
   * missing table.
   */
  SQLException refusedCommit() {
    if (!hasChanged) {
      return null;
    }
    return DriverSqlState.TRANSACTION_ABORTED.exception(
        "the transaction was rolled back instead of committed, because a statement had failed: "
            + failure.getMessage(),
        failure);
  }

  /** Returns the warning for a commit of the transaction as it is now, or null. */
  SQLWarning warningOfCommit() {
    return warns && failure != null
        ? new SQLWarning(
            "the transaction was committed although one of its statements had failed; set"
                + " autosave=never to roll it back as PostgreSQL does, or autosave=always to allow"
                + " this",
            DriverSqlState.WARNING.code(),
            failure)
        : null;
  }

  void transactionEnded() {
    failure = null;
    hasChanged = false;
    transaction++;
  }
}
