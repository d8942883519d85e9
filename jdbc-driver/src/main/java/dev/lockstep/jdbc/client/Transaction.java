package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.StatementResult;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The client's state of an open transaction. The transaction runs on one node at a time, and fails
 * over by replaying its {@link TransactionScript}. Guarded by the client's lock.
 */
final class Transaction {
  /** The largest result that a read-write transaction receives in one response. */
  private static final int RESULT_BYTES_MAX = 15 << 20;

  private final ClientState state;
  private final ClientOptions options;
  private boolean readOnly;
  private final TransactionScript script;
  private boolean foreignKeys;

  /** Whether all steps so far are known to have only read. */
  private boolean onlyRead = true;

  /**
   * Whether large results are allowed and the steps could be replayed as a read-only transaction.
   */
  private boolean mayStream;

  /** The reads since this transaction became read-only to stream a result; null if it has not. */
  private StreamedReads streamed;

  /** Whether this transaction replaces one that became read-only, inheriting its clock and seed. */
  private boolean successor;

  /** The link to the node that holds this transaction, or null. May be closed. */
  private Link link;

  /** The error that rolled this transaction back, or null. The application must still end it. */
  private SQLException end;

  /** The number under which this transaction was last begun or resumed on a node. */
  private long number;

  // The transaction's clock value, from the steps' receipts; 0 before the first receipt.
  private long clockMillis;
  private long seed;

  /** Creates a transaction that begins with the given request. */
  Transaction(ClientState state, ClientOptions options, Request first) {
    this(state, options, new TransactionScript(options.failoverScriptBytesMax()));
    readOnly = first.readOnly();
    // Do not stream if the application has set a lower limit on result size.
    mayStream = !readOnly && options.transaction().resultBytesMax() >= RESULT_BYTES_MAX;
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
    return readOnly;
  }

  /** Returns whether this transaction enforces foreign keys. */
  boolean foreignKeys() {
    return foreignKeys;
  }

  boolean hasOnlyRead() {
    return onlyRead;
  }

  /** Whether the text of one of its steps contains a match. */
  boolean hasExecuted(Pattern pattern) {
    return script.steps().stream()
        .flatMap(step -> step.calls().stream())
        .anyMatch(call -> pattern.matcher(call.sql()).find());
  }

  /** A transaction with the same steps that runs without foreign keys. It lives nowhere yet. */
  Transaction copyWithoutForeignKeys() {
    Transaction copy = new Transaction(state, options, script.copy());
    copy.foreignKeys = false;
    copy.clockMillis = clockMillis;
    copy.seed = seed;
    return copy;
  }

  /**
   * Continues without foreign keys. SQLite can change the setting only between transactions, so the
   * steps will be replayed in a new transaction.
   */
  void leaveForeignKeys() {
    foreignKeys = false;
    leave();
  }

  private boolean canStream(Request request) {
    return mayStream && script.isKept() && request.isPlainQuery();
  }

  /** Returns whether the node should reject a large result instead of spooling it to a file. */
  boolean prefersStreaming(Request request) {
    return canStream(request) && !state.expectsWriteAfter(request);
  }

  /**
   * Switches to read-only, where results are streamed, if this transaction has only read so far.
   *
   * @param large the request whose result was too large, which is removed from the script
   * @return false if the switch is impossible; the transaction is then unchanged
   */
  boolean becomeReadOnly(Request large) {
    if (!canStream(large)) {
      return false;
    }
    script.forget(large);
    state.hadLargeResult(large.text(), false);
    streamed = new StreamedReads(script.copy(), large.text());
    mayStream = false;
    readOnly = true;
    leave();
    return true;
  }

  /** Returns the reads since {@link #becomeReadOnly}, or null if that has not happened. */
  StreamedReads streamed() {
    return streamed;
  }

  /**
   * Returns a read-write copy of this transaction as it was before it became read-only. No node
   * holds the copy yet.
   */
  Transaction successor() {
    Transaction next = new Transaction(state, options, streamed.before().copy());
    next.successor = true;
    next.foreignKeys = foreignKeys;
    next.clockMillis = clockMillis;
    next.seed = seed;
    return next;
  }

  boolean isSuccessor() {
    return successor;
  }

  /** Returns whether a new node with this protocol version needs a Resume before the next step. */
  boolean needsResume(int version) {
    return !script.isEmpty()
        || (successor && clockMillis != 0 && version >= ClientMessage.Resume.NO_STEPS_VERSION);
  }

  /** Returns whether this request instance is the transaction's last step. */
  boolean endsWith(Request request) {
    return script.endsWith(request);
  }

  /** Returns whether no step has run yet, so that the transaction can simply be restarted. */
  boolean isEmpty() {
    return script.isEmpty();
  }

  boolean isKept() {
    return script.isKept();
  }

  /** Returns whether the node behind this link holds the transaction. */
  boolean livesAt(Link other) {
    return link == other;
  }

  /** Returns the open link to the node that holds this transaction, or null if there is none. */
  Link link() {
    return link != null && link.isOpen() ? link : null;
  }

  long number() {
    return number;
  }

  /** Assigns and returns a transaction number that this connection has not used before. */
  long renumber() {
    number = ++state.lastTransaction;
    return number;
  }

  /** Records that the node behind this link now holds the transaction. */
  void livesAtNow(Link answering) {
    link = answering;
  }

  /** Detaches the transaction from its node, which will roll back whatever it still holds. */
  void leave() {
    link = null;
  }

  /** Marks the transaction as rolled back. Statements fail until the application ends it. */
  void endedBy(SQLException reason) {
    leave();
    end = reason;
  }

  /**
   * Marks the transaction as rolled back by a retryable conflict. With {@code requireRollback} it
   * stays failed, which libraries such as Quartz rely on: they catch the error and keep writing.
   */
  void lostTo(SQLException conflict) {
    endedBy(conflict);
    if (!options.requireRollback()) {
      state.end(this);
    }
  }

  boolean isEnded() {
    return end != null;
  }

  /**
   * Checks that the transaction is still usable. Call before every request.
   *
   * @throws SQLException 25P02 if the transaction has been rolled back
   */
  void checkNotEnded() throws SQLException {
    if (end != null) {
      throw SqlState.TRANSACTION_ABORTED.exception(
          "the transaction was ended and nothing of it is stored; call rollback() before the next"
              + " one. It was ended because "
              + end.getMessage(),
          end);
    }
  }

  /** Records a completed step. */
  void took(Request request, Stepped step, List<Cursor> cursors) {
    Receipt receipt = step.receipt();
    clockMillis = receipt.clockMillis();
    seed = receipt.seed();
    onlyRead = onlyRead && request.onlyReads();
    mayStream = mayStream && request.isPlainQuery() && isComparable(step);
    if (!readOnly) {
      cursors.forEach(cursor -> cursor.isCoveredBy(receipt.seen()));
    }
    script.add(request, receipt, cursors);
  }

  /**
   * Returns whether a read-only replay can verify the step's receipt. That excludes spooled rows
   * and errors, except "result too large", whose step is dropped from the script.
   */
  private static boolean isComparable(Stepped step) {
    if (step.failure() != null) {
      return step.failure().vendorCode() == Limits.RESULT_TOO_LARGE;
    }
    return step.executed().results().stream()
        .map(StatementResult::rows)
        .allMatch(
            rows ->
                rows == null
                    || (rows.cursor() == 0 && rows.batch().byteCount() <= RESULT_BYTES_MAX));
  }

  /**
   * Builds the request that replays this transaction on another node.
   *
   * @throws SQLException 40001 if the script was discarded
   */
  ClientMessage resume(int timeoutMillis) throws SQLException {
    if (!script.isKept()) {
      throw notKept();
    }
    return new ClientMessage.Resume(
        state.session,
        renumber(),
        readOnly,
        options.transaction(),
        clockMillis,
        seed,
        timeoutMillis,
        options.consistency().atNode(),
        state.readFloor(options.consistency()),
        options.maxStalenessMillis(),
        script.steps());
  }

  SQLException notKept() {
    return SqlState.TRANSACTION_LOST.exception(
        "the leader was lost, and the transaction cannot continue elsewhere because its SQL is"
            + " larger than failoverScriptSizeMax, "
            + script.bytesMax()
            + " bytes; run it again");
  }
}
