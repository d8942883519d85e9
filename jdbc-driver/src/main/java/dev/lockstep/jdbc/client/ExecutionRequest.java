package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.TransactionParameters;
import dev.lockstep.protocol.WireTransactionMode;
import java.util.List;

/**
 * The statements that the application wants to execute, with their options.
 *
 * @param readOnly whether writes are rejected
 * @param fetchSize the number of rows in a result's first batch, or 0 to let the node choose
 * @param maxRows the maximum number of rows of a result, or 0 for no limit
 * @param timeoutMillis the timeout of the whole request, or 0 for none
 * @param settings what the session had changed when the request was made. A repetition keeps them
 */
public record ExecutionRequest(
    boolean readOnly,
    Expectation expectation,
    GeneratedKeys keys,
    int fetchSize,
    long maxRows,
    int timeoutMillis,
    List<StatementCall> calls,
    SessionSettings settings) {

  /** Creates a request without settings. */
  public ExecutionRequest(
      boolean readOnly,
      Expectation expectation,
      GeneratedKeys keys,
      int fetchSize,
      long maxRows,
      int timeoutMillis,
      List<StatementCall> calls) {
    this(
        readOnly,
        expectation,
        keys,
        fetchSize,
        maxRows,
        timeoutMillis,
        calls,
        SessionSettings.NONE);
  }

  /** Builds the message that runs this request in autocommit mode. */
  Execute message(
      ClientState state,
      long sequence,
      int timeoutMillisLeft,
      ClientOptions options,
      RowsSeen seen,
      HeldLocks locks,
      boolean reliesOnRowLocks) {
    return message(
        state, sequence, 0, null, timeoutMillisLeft, options, seen, false, locks, reliesOnRowLocks);
  }

  /**
   * Builds the message that runs this request in a transaction. For the transaction's first
   * request, the message also begins the transaction.
   */
  Execute step(
      ClientState state,
      Transaction transaction,
      int timeoutMillisLeft,
      ClientOptions options,
      RowsSeen seen,
      boolean fitsAnswer) {
    return message(
        state,
        0,
        transaction.number(),
        transaction.isEmpty() ? transaction.parameters() : null,
        timeoutMillisLeft,
        options,
        seen,
        fitsAnswer,
        HeldLocks.NONE,
        false);
  }

  /** Builds the message that continues an early read, whatever has become of its transaction. */
  Execute restOfEarlyRead(
      ClientState state,
      Transaction reader,
      int timeoutMillisLeft,
      ClientOptions options,
      RowsSeen seen) {
    return message(
        state,
        0,
        reader.number(),
        reader.parameters(),
        timeoutMillisLeft,
        options,
        seen,
        false,
        HeldLocks.NONE,
        false);
  }

  private Execute message(
      ClientState state,
      long sequence,
      long transaction,
      TransactionParameters begin,
      int timeoutMillisLeft,
      ClientOptions options,
      RowsSeen seen,
      boolean fitsAnswer,
      HeldLocks locks,
      boolean reliesOnRowLocks) {
    return new Execute(
        state.session,
        sequence,
        transaction,
        begin,
        readOnly,
        expectation,
        keys,
        fetchSize,
        maxRows,
        timeoutMillisLeft,
        state.consistency(options.consistency()).atNode(),
        state.readFloor(options.consistency()),
        options.maxStalenessMillis(),
        seen,
        calls,
        fitsAnswer,
        transaction == 0 && !readOnly && waitsForRows(state, options),
        settings,
        locks,
        reliesOnRowLocks);
  }

  private static boolean waitsForRows(ClientState state, ClientOptions options) {
    return state.isolation == Isolation.READ_COMMITTED
        && options.transaction().mode() == WireTransactionMode.QUEUED;
  }

  /**
   * Returns whether this request is read-only, or consists of queries. A query may still write
   * through a function, so this only says where to try the request first.
   */
  boolean looksLikeQuery() {
    if (readOnly) {
      return true;
    }
    for (StatementCall call : calls) {
      SqlTraits traits = SqlTraits.of(call.sql());
      if (!traits.isSelect() || traits.namesLocks()) {
        return false;
      }
    }
    return true;
  }

  boolean hasWaitClause() {
    return SqlTraits.of(text()).hasWaitClause();
  }

  /**
   * Returns whether the SQL calls the function {@code lockstep_lock}, and so may acquire a named
   * lock.
   */
  boolean namesLocks() {
    for (StatementCall call : calls) {
      if (SqlTraits.of(call.sql()).namesLocks()) {
        return true;
      }
    }
    return false;
  }

  /** Returns a copy of a single-call request with different SQL and the same parameters. */
  public ExecutionRequest with(String sql) {
    return with(expectation, calls.get(0).withSql(sql));
  }

  /** Returns a copy with another call. */
  public ExecutionRequest with(Expectation result, StatementCall call) {
    return new ExecutionRequest(
        readOnly, result, keys, fetchSize, maxRows, timeoutMillis, List.of(call), settings);
  }

  /** Returns a copy with other calls. */
  public ExecutionRequest with(List<StatementCall> others) {
    return new ExecutionRequest(
        readOnly, expectation, keys, fetchSize, maxRows, timeoutMillis, others, settings);
  }

  public ExecutionRequest with(SessionSettings changed) {
    return changed.equals(settings)
        ? this
        : new ExecutionRequest(
            readOnly, expectation, keys, fetchSize, maxRows, timeoutMillis, calls, changed);
  }

  /** Returns a copy whose timeout is at most this one, unless that is 0. */
  public ExecutionRequest within(int millis) {
    return millis == 0 || (timeoutMillis != 0 && timeoutMillis <= millis)
        ? this
        : limited(fetchSize, maxRows, millis);
  }

  /** Returns a read-only copy. */
  public ExecutionRequest forReading() {
    return new ExecutionRequest(
        true, expectation, keys, fetchSize, maxRows, timeoutMillis, calls, settings);
  }

  /** Returns whether the text shows nothing that a read-only transaction would refuse. */
  boolean isPlainQuery() {
    return looksLikeQuery() && !needsWriter();
  }

  boolean needsWriter() {
    for (StatementCall call : calls) {
      if (SqlTraits.of(call.sql()).needsWriter()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the SQL of the first statement, used as a key to recognize the same query when it runs
   * again.
   */
  String text() {
    return calls.get(0).sql();
  }

  /** Returns a copy with a different fetch size, row limit and timeout. */
  public ExecutionRequest limited(int firstRows, long rows, int millis) {
    return new ExecutionRequest(
        readOnly, expectation, keys, firstRows, rows, millis, calls, settings);
  }

  /** Returns a copy with a different fetch size and no timeout. */
  ExecutionRequest again(int rows) {
    return new ExecutionRequest(readOnly, expectation, keys, rows, maxRows, 0, calls, settings);
  }
}
