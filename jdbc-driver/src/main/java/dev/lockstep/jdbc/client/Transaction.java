package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.TransactionParameters;
import dev.lockstep.protocol.TransactionRequest;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;

/**
 * The client's state of an open transaction. The transaction runs on one node at a time, and fails
 * over by replaying its {@link TransactionScript}. Guarded by the client's lock.
 */
final class Transaction {
  /** The largest result that a read-write transaction receives in one response. */
  private static final int RESULT_BYTES_MAX = 15 << 20;

  /**
   * Whether the node lets the transaction write.
   *
   * <pre>
   * READ_WRITE ← STREAMABLE → STREAMING ⇢ SUCCESSOR (a new transaction)     READ_ONLY
   * </pre>
   */
  private enum Access {
    /** The application has declared the transaction read-only. */
    READ_ONLY,
    READ_WRITE,
    /** Read-write, but all requests so far could be replayed in a read-only transaction. */
    STREAMABLE,
    /** The driver has made the transaction read-only in order to stream a large result. */
    STREAMING,
    /**
     * Read-write, in place of a streaming transaction whose application went on to write. It
     * inherits the timestamp and the random seed.
     */
    SUCCESSOR
  }

  private final ClientState state;
  private final ClientOptions options;
  private final TransactionScript script;
  private Access access = Access.READ_WRITE;
  private boolean foreignKeys;

  /** The time since the first request at READ COMMITTED; null for a serializable transaction. */
  private EarlyTime earlyTime;

  /** Whether a node has answered a query as an early read, which is not in the script. */
  private boolean hasReadEarly;

  /** Whether all requests so far are known to have written nothing. */
  private boolean onlyRead = true;

  /** Whether the answer to the latest request has said that a commit cannot fail. */
  private boolean commitCertain;

  /** The queries executed while {@link Access#STREAMING}; null in the other states. */
  private StreamedReads streamed;

  /** The connection to the node that runs this transaction, or null. May be closed. */
  private Link link;

  /** The connection on which this transaction keeps its locks until it is resumed, or null. */
  private Link left;

  /**
   * The error that caused this transaction to be rolled back, or null. After such an error the
   * application must still call rollback or commit.
   */
  private SQLException end;

  /** What has ended the transaction while it was idle, until the application is told; or null. */
  private SQLException unreportedLoss;

  /** Whether a step was at READ COMMITTED, or may have had FOR UPDATE. */
  private boolean locksRows;

  /**
   * The id by which the current node knows this transaction. It changes whenever the transaction is
   * begun or resumed on a node.
   */
  private long number;

  // The time that the transaction's SQL sees as "now", as reported by the node; 0 before the first
  // response.
  private long clock;
  private long seed;

  /** Creates a transaction that begins with the given request. */
  Transaction(
      ClientState state, ClientOptions options, ExecutionRequest first, Isolation isolation) {
    this(state, options, new TransactionScript(options.failoverScriptBytesMax()));
    if (isolation == Isolation.READ_COMMITTED) {
      earlyTime = new EarlyTime(options.transaction(), System.nanoTime());
    }
    if (first.readOnly()) {
      access = Access.READ_ONLY;
    } else if (!isReadCommitted() && options.transaction().resultBytesMax() >= RESULT_BYTES_MAX) {
      // Early reads stream anyway.
      // If the application has reduced the maximum result size, a larger result must fail instead.
      access = Access.STREAMABLE;
    }
    if (state.expectsLargeResult(first)) {
      becomeReadOnly(first);
    }
  }

  private Transaction(ClientState state, ClientOptions options, TransactionScript script) {
    this.state = state;
    this.options = options;
    this.foreignKeys = state.foreignKeys;
    this.script = script;
  }

  boolean isReadOnly() {
    return access == Access.READ_ONLY || access == Access.STREAMING;
  }

  boolean isReadCommitted() {
    return earlyTime != null;
  }

  boolean hasReadEarly() {
    return hasReadEarly;
  }

  /** Returns the options with which a node begins or resumes this transaction. */
  TransactionParameters parameters() {
    return isReadCommitted()
        ? options.transaction().readCommitted(clock, earlyTime.millisLeft(System.nanoTime()))
        : options.transaction();
  }

  /** Records the clock of an early read. There is nothing to replay or to certify. */
  void readEarly(Receipt receipt) {
    clock = receipt.clock();
    seed = receipt.seed();
    hasReadEarly = true;
  }

  /** Notes the end of a request or fetch. */
  void used() {
    if (isReadCommitted()) {
      earlyTime.used(System.nanoTime());
    }
  }

  /** Returns the error of a time limit that no node watches yet, or null. */
  SQLException exceededLimit() {
    return isReadCommitted() && isEmpty() ? earlyTime.exceeded(System.nanoTime()) : null;
  }

  /** Returns whether the transaction can end without an answer from its node. */
  boolean isCommitCertain() {
    return commitCertain;
  }

  /** Call before sending a request, which may write or lock rows even if no answer says so. */
  void beginStep() {
    commitCertain = false;
  }

  /** Returns whether this transaction enforces foreign keys. */
  boolean foreignKeys() {
    return foreignKeys;
  }

  /** Returns whether the transaction has certainly written nothing. */
  boolean hasOnlyRead() {
    return onlyRead || isReadOnly();
  }

  /** Returns whether this transaction has executed any SQL with the trait. */
  boolean hasExecuted(Predicate<SqlTraits> trait) {
    return script.steps().stream()
        .flatMap(step -> step.calls().stream())
        .anyMatch(call -> trait.test(SqlTraits.of(call.sql())));
  }

  /**
   * Returns a copy of this transaction, with the same recorded requests, that does not enforce
   * foreign keys. The copy has not been started on any node yet.
   */
  Transaction copyWithoutForeignKeys() {
    Transaction copy = new Transaction(state, options, script.copy());
    copy.foreignKeys = false;
    copy.earlyTime = earlyTime;
    copy.clock = clock;
    copy.seed = seed;
    return copy;
  }

  /**
   * Turns off foreign key enforcement for this transaction. SQLite can change the setting only
   * between transactions, so the requests so far will be replayed in a new transaction on the node.
   */
  void leaveForeignKeys() {
    foreignKeys = false;
    left = link;
    leave();
  }

  private boolean canStream(ExecutionRequest request) {
    return access == Access.STREAMABLE && script.isKept() && request.isPlainQuery();
  }

  /**
   * Returns whether the result of this request should be streamed if it turns out to be large. In
   * that case the node reports "result too large" instead of spooling the rows to a file. The
   * driver then makes the transaction read-only and runs the query again.
   */
  boolean prefersStreaming(ExecutionRequest request) {
    return canStream(request) && !state.expectsWriteAfter(request);
  }

  /**
   * Tries to make this transaction read-only, because only read-only transactions can stream a
   * large result. This is possible only if the transaction has not written anything.
   *
   * @param large the request whose result was too large; it is removed from the requests recorded
   *     for replay
   * @return false if the switch is impossible; the transaction is then unchanged
   */
  boolean becomeReadOnly(ExecutionRequest large) {
    if (!canStream(large)) {
      return false;
    }
    script.forget(large);
    state.hadLargeResult(large.text(), false);
    streamed = new StreamedReads(script.copy(), large.text());
    access = Access.STREAMING;
    leave();
    return true;
  }

  /**
   * Returns the queries executed since {@link #becomeReadOnly} switched this transaction to
   * read-only, or null if there was no such switch.
   */
  StreamedReads streamed() {
    return streamed;
  }

  /**
   * Returns a read-write copy of this transaction as it was before it became read-only. The copy
   * has not been started on any node yet.
   */
  Transaction successor() {
    Transaction next = new Transaction(state, options, streamed.before().copy());
    next.access = Access.SUCCESSOR;
    next.foreignKeys = foreignKeys;
    next.clock = clock;
    next.seed = seed;
    return next;
  }

  boolean isSuccessor() {
    return access == Access.SUCCESSOR;
  }

  /**
   * Returns whether moving this transaction to a new node requires a Resume message. That message
   * restores the transaction's earlier requests, timestamp and random seed.
   */
  boolean needsResume() {
    return !script.isEmpty() || (isSuccessor() && clock != 0);
  }

  /** Returns whether this request instance is the last request that the transaction executed. */
  boolean endsWith(ExecutionRequest request) {
    return script.endsWith(request);
  }

  /**
   * Returns whether the transaction has executed no request yet, so that it can simply be
   * restarted.
   */
  boolean isEmpty() {
    return script.isEmpty();
  }

  boolean hasOneStep() {
    return script.steps().size() == 1;
  }

  boolean isKept() {
    return script.isKept();
  }

  /** Returns whether this transaction is running on the given node connection. */
  boolean livesAt(Link other) {
    return link == other;
  }

  /**
   * Returns the open connection to the node that runs this transaction, or null if there is none.
   */
  Link link() {
    return link != null && link.isOpen() ? link : null;
  }

  /** Returns the open connection to which a rollback must be sent, or null if there is none. */
  Link linkForRollback() {
    return left != null && left.isOpen() ? left : link();
  }

  long number() {
    return number;
  }

  /** Assigns and returns a transaction number that this connection has not used before. */
  long renumber() {
    number = ++state.lastTransaction;
    return number;
  }

  /** Records that this transaction is now running on the given node connection. */
  void livesAtNow(Link answering) {
    link = answering;
    left = null;
  }

  /** Forgets which node runs this transaction. That node will roll back any work it still has. */
  void leave() {
    link = null;
  }

  /** Records a node that may have replayed a part of this transaction, and needs a rollback. */
  void leavePartAt(Link replaying) {
    left = replaying;
  }

  boolean mayHaveRowLocks() {
    return locksRows && !isReadOnly() && end == null && unreportedLoss == null;
  }

  void lostWhileIdle(SQLException reason) {
    leave();
    unreportedLoss = reason;
  }

  SQLException unreportedLoss() {
    return unreportedLoss;
  }

  /** Marks the transaction as rolled back. Statements fail until the application ends it. */
  void endedBy(SQLException reason) {
    leave();
    unreportedLoss = null;
    end = reason;
  }

  /**
   * Marks the transaction as rolled back by a retryable conflict. By default, the next statement
   * begins a new transaction. With the property {@code requireRollback}, statements instead fail
   * until the application rolls back. The property exists for libraries such as Quartz, which catch
   * the error and keep writing.
   */
  void lostTo(SQLException conflict) {
    endedBy(conflict);
    if (!options.requireRollback()) {
      state.end(this);
      state.conflict = conflict;
    }
  }

  /** Returns an empty transaction in which all statements fail for the given reason. */
  static Transaction failed(ClientState state, ClientOptions options, SQLException reason) {
    Transaction failed = new Transaction(state, options, new TransactionScript(0));
    failed.endedBy(reason);
    return failed;
  }

  boolean isEnded() {
    return end != null;
  }

  /**
   * Checks that the transaction is still usable. Call before every request.
   *
   * @throws SQLException 25P02 if the transaction has been rolled back, unless the application has
   *     yet to learn the reason
   */
  void checkNotEnded() throws SQLException {
    SQLException loss = unreportedLoss;
    if (loss != null) {
      if (loss.getSQLState().startsWith("40")) {
        lostTo(loss);
      } else {
        endedBy(loss);
      }
      throw loss;
    }
    if (end != null) {
      throw DriverSqlState.TRANSACTION_ABORTED.exception(
          "the transaction was ended and nothing of it is stored; call rollback() before the next"
              + " one. It was ended because "
              + end.getMessage(),
          end);
    }
  }

  /**
   * Records an executed request and the node's response, so that the request can be replayed after
   * a failover.
   */
  void took(ExecutionRequest request, Stepped step, List<Cursor> cursors) {
    Receipt receipt = step.receipt();
    clock = receipt.clock();
    seed = receipt.seed();
    onlyRead = onlyRead && isRead(request, step);
    commitCertain = step.commitCertain();
    locksRows = locksRows || isReadCommitted() || request.needsWriter();
    if (access == Access.STREAMABLE && !(request.isPlainQuery() && isComparable(step))) {
      access = Access.READ_WRITE;
    }
    if (!isReadOnly() && !cursors.isEmpty()) {
      cursors.forEach(cursor -> cursor.isCoveredBy(receipt.seen()));
    }
    script.add(request, receipt, cursors);
  }

  private static boolean isRead(ExecutionRequest request, Stepped step) {
    return request.looksLikeQuery() && (step.executed() == null || !step.executed().wrote());
  }

  /**
   * Returns whether this response could be verified by replaying its request in a read-only
   * transaction. The driver does such a replay when it makes a transaction read-only to stream a
   * large result.
   *
   * <p>Writes and errors cannot be verified, and neither can results that the node spooled. The
   * error "result too large" still yields true, because its request is not replayed.
   */
  private static boolean isComparable(Stepped step) {
    if (step.failure() != null) {
      return step.failure().vendorCode() == Limits.RESULT_TOO_LARGE;
    }
    if (step.executed().wrote()) {
      return false;
    }
    for (StatementResult result : step.executed().results()) {
      StatementResult.RowSet rows = result.rows();
      if (rows != null && (rows.cursor() != 0 || rows.batch().byteCount() > RESULT_BYTES_MAX)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Builds the message that replays this transaction on another node.
   *
   * @throws SQLException 40001 if the transaction's recorded requests were discarded for exceeding
   *     {@code failoverScriptSizeMax}
   */
  ClientMessage resume(int timeoutMillis) throws SQLException {
    if (!script.isKept()) {
      throw notKept();
    }
    return new TransactionRequest.Resume(
        state.session,
        renumber(),
        isReadOnly(),
        parameters(),
        clock,
        seed,
        timeoutMillis,
        state.consistency(options.consistency()).atNode(),
        state.readFloor(options.consistency()),
        options.maxStalenessMillis(),
        script.steps());
  }

  SQLException notKept() {
    return DriverSqlState.TRANSACTION_LOST.exception(
        "the leader was lost, and the transaction cannot continue elsewhere because its SQL is"
            + " larger than failoverScriptSizeMax, "
            + script.bytesMax()
            + " bytes; run it again");
  }
}
