package dev.lockstep.jdbc;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.client.Execution;
import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.jdbc.text.ForeignKeysText;
import dev.lockstep.jdbc.text.TransactionControl;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * One execution of a JDBC batch, which is split into several requests if it is too large. Inside a
 * transaction a split batch is still atomic. In autocommit mode only each single request is
 * guaranteed to be atomic. Not reusable.
 */
final class BatchRun {
  private static final String SAVEPOINT = "\"lockstep batch\"";

  /**
   * How often the transaction of a split autocommit batch is tried before a conflict is reported.
   */
  private static final int ATTEMPTS_MAX = 10;

  /** Sends a list of statements to the cluster as one request. */
  interface Sender {
    Execution send(List<StatementCall> calls) throws SQLException;
  }

  private final LockstepConnection connection;
  private final Sender sender;
  private final BooleanSupplier cancelled;
  private final List<Execution> executions = new ArrayList<>();
  private long[] counts;

  /** Whether the batch is a part of the application's transaction. */
  private final boolean inTransaction;

  /** Whether the batch is sent as a single request. */
  private boolean whole = true;

  /** The number of leading batch entries that have taken effect. */
  private int counted;

  BatchRun(LockstepConnection connection, Sender sender, BooleanSupplier cancelled) {
    this.connection = connection;
    this.sender = sender;
    this.cancelled = cancelled;
    this.inTransaction = connection.transactions().isTransactional();
  }

  /** Returns the requests that succeeded. Valid after a failure too. */
  List<Execution> executions() {
    return List.copyOf(executions);
  }

  /**
   * Executes the batch's statements.
   *
   * @return the update count of each parameter row
   * @throws BatchUpdateException if the batch fails. By default, the exception lists update counts
   *     only for the entries that took effect. For a batch sent as one atomic request, that list is
   *     empty. (In JDBC, a count for every entry would mean that execution continued after the
   *     failure.)
   */
  long[] execute(List<StatementCall> calls, GeneratedKeys keys) throws BatchUpdateException {
    counts = new long[calls.stream().mapToInt(call -> call.parameterRows().size()).sum()];
    try {
      if (!calls.isEmpty()) {
        run(BatchParts.of(calls, keys));
      }
      return counts;
    } catch (SQLException e) {
      String fate = fate(calls, e);
      boolean all =
          connection.settings().get(ConnectionProperty.BATCH_COUNTS)
              && !DriverSqlState.OUTCOME_UNKNOWN.code().equals(e.getSQLState());
      Arrays.fill(counts, counted, counts.length, Statement.EXECUTE_FAILED);
      BatchUpdateException failure =
          new BatchUpdateException(
              fate + ": " + e.getMessage(),
              e.getSQLState(),
              e.getErrorCode(),
              all ? counts : Arrays.copyOf(counts, counted),
              e);
      failure.setNextException(e);
      throw failure;
    }
  }

  /**
   * Returns the start of the error message for a failed batch, which says how much was stored.
   * Example: "the batch was rolled back".
   */
  private String fate(List<StatementCall> calls, SQLException failure) {
    String stored = "the first " + counted + " of " + counts.length + " entries are stored";
    if (DriverSqlState.OUTCOME_UNKNOWN.code().equals(failure.getSQLState())) {
      return counted == 0
          ? "it is not known whether the batch is stored"
          : stored + ", and perhaps more";
    }
    if (inTransaction && failure instanceof SQLTransactionRollbackException) {
      return "the whole transaction was rolled back";
    }
    if (counted == 0) {
      return "the batch was rolled back" + place(calls, failure);
    }
    return counted == counts.length ? "the batch is stored" : stored + ", the others are not";
  }

  /**
   * Returns the part of the error message that names the failed batch entry. Returns an empty
   * string if the entry is unknown, as when the batch was split.
   */
  private String place(List<StatementCall> calls, SQLException failure) {
    if (!whole || !(failure.getCause() instanceof NodeFailure answer) || !answer.isOfAStatement()) {
      return "";
    }
    if (answer.statement() >= calls.size() || !isOneStatementEach(calls, answer.statement())) {
      return "";
    }
    int entry = answer.row() + 1;
    for (StatementCall call : calls.subList(0, answer.statement())) {
      entry += call.parameterRows().size();
    }
    return " because of its entry " + entry;
  }

  /** Whether the statement with this index is certain to belong to the call with the same index. */
  private static boolean isOneStatementEach(List<StatementCall> calls, int index) {
    return !isBlank(calls.get(index))
        && calls.subList(0, index).stream().noneMatch(call -> isBlank(call) || mayBeSeveral(call));
  }

  /** Whether the call has only comments and semicolons, and so gets no result. */
  private static boolean isBlank(StatementCall call) {
    String sql = call.sql();
    return (sql.isEmpty() || !Character.isLetter(sql.charAt(0)))
        && DriverSqlToken.of(sql).stream().allMatch(token -> token.is(";"));
  }

  /** Whether the call is a script, or DDL that a node may split into several statements. */
  private static boolean mayBeSeveral(StatementCall call) {
    List<DriverSqlToken> tokens = DriverSqlToken.of(call.sql());
    boolean alters = tokens.get(0).keyword().equals("ALTER");
    boolean replaces =
        tokens.size() > 1
            && tokens.get(0).keyword().equals("CREATE")
            && tokens.get(1).keyword().equals("OR");
    return replaces
        || tokens.subList(0, tokens.size() - 1).stream()
            .anyMatch(token -> token.is(";") || (alters && token.is(",")));
  }

  private void run(BatchParts parts) throws SQLException {
    whole = parts.all().size() == 1;
    if (whole) {
      run(parts.all().get(0), inTransaction);
      return;
    }
    refuseControl(parts);
    if (inTransaction) {
      runInSavepoint(parts);
    } else if (!parts.wouldFitOneMessage() || !runInTransaction(parts)) {
      for (List<StatementCall> part : parts.all()) {
        run(part, false);
      }
    }
  }

  /** Refuses what a node refuses in a batch, but the driver would execute as a part of its own. */
  private static void refuseControl(BatchParts parts) throws SQLException {
    for (List<StatementCall> part : parts.all()) {
      String sql = part.get(0).sql();
      if (TransactionControl.of(sql) != null) {
        throw DriverSqlState.INVALID_TRANSACTION_TERMINATION.exception(
            "a batch cannot begin or end a transaction");
      }
      if (SqlTraits.of(sql).namesForeignKeys() && ForeignKeysText.switchesOff(sql)) {
        throw DriverSqlState.NOT_SUPPORTED.exception("a batch cannot switch foreign keys off");
      }
    }
  }

  private void runInSavepoint(BatchParts parts) throws SQLException {
    control("SAVEPOINT ");
    try {
      for (List<StatementCall> part : parts.all()) {
        run(part, true);
      }
      control("RELEASE ");
    } catch (SQLException e) {
      undo(e);
      throw e;
    }
  }

  /**
   * Runs all requests of a split batch in one new transaction, to keep the batch atomic in
   * autocommit mode.
   *
   * @return false if the transaction hit a limit and was rolled back
   */
  private boolean runInTransaction(BatchParts parts) throws SQLException {
    for (int attempt = 1; ; attempt++) {
      try {
        tryTransaction(parts);
        return true;
      } catch (SQLException e) {
        if (!(e.getCause() instanceof NodeFailure answer) || !answer.isOfATransaction()) {
          throw e;
        }
        if (!answer.isConflict()) {
          return false;
        }
        if (attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }

  private void tryTransaction(BatchParts parts) throws SQLException {
    connection.transactions().control(TransactionControl.BEGIN);
    try {
      for (List<StatementCall> part : parts.all()) {
        run(part, true);
      }
      connection.transactions().control(TransactionControl.COMMIT);
    } catch (SQLException e) {
      counted = 0;
      executions.clear();
      rollback(e);
      throw e;
    }
  }

  private void rollback(SQLException failure) throws SQLException {
    try {
      if (connection.transactions().isTransactional()) {
        connection.transactions().control(TransactionControl.ROLLBACK);
      }
    } catch (SQLException e) {
      // A rollback fails only if the connection is closed, which also ends the transaction.
      failure.addSuppressed(e);
      throw failure;
    }
  }

  private void run(List<StatementCall> part, boolean transactional) throws SQLException {
    if (cancelled.getAsBoolean()) {
      throw DriverSqlState.CANCELED.exception("the statement was cancelled");
    }
    Execution execution;
    try {
      // In a transaction, encode the parameter rows before sending them. The driver keeps a
      // transaction's requests in order to replay them after a failover.
      execution =
          sender.send(transactional ? part.stream().map(StatementCall::encoded).toList() : part);
    } catch (SQLException e) {
      boolean tooLarge = e.getCause() instanceof NodeFailure answer && answer.isEntryTooLarge();
      if (tooLarge && !transactional && BatchParts.isDivisible(part)) {
        // Retry in two halves. Only the "entry too large" error guarantees that nothing was applied
        // and that smaller writes may succeed.
        whole = false;
        for (List<StatementCall> half : BatchParts.halves(part)) {
          run(half, false);
        }
        return;
      }
      if (DriverSqlState.APPLIED_RESULT_LOST.code().equals(e.getSQLState())) {
        count(part, List.of());
      }
      throw e;
    }
    executions.add(execution);
    count(part, execution.results());
  }

  private void control(String verb) throws SQLException {
    sender.send(List.of(new StatementCall(verb + SAVEPOINT)));
  }

  /** Rolls back to the batch's savepoint, or rolls back the whole transaction if that fails. */
  private void undo(SQLException failure) {
    counted = 0;
    executions.clear();
    try {
      if (connection.client().isTransactionAlive()) {
        control("ROLLBACK TO ");
        control("RELEASE ");
      }
    } catch (SQLException e) {
      failure.addSuppressed(e);
      try {
        connection.client().endTransaction(failure);
      } catch (SQLException lost) {
        // The connection is closed, which rolls the transaction back.
        failure.addSuppressed(lost);
      }
    }
  }

  private void count(List<StatementCall> calls, List<StatementResult> results) {
    // Each statement has a result. If a call has several statements or none, the results cannot be
    // matched to the calls.
    boolean matched =
        results.size() == calls.size()
            && (calls.size() == 1 || calls.stream().noneMatch(BatchRun::isBlank));
    for (int i = 0; i < calls.size(); i++) {
      int rows = calls.get(i).parameterRows().size();
      boolean known = matched && results.get(i).updateCounts().length == rows;
      for (int row = 0; row < rows; row++) {
        counts[counted++] = known ? results.get(i).updateCounts()[row] : Statement.SUCCESS_NO_INFO;
      }
    }
  }
}
