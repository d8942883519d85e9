package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.StatementResult;
import java.sql.SQLException;
import java.util.List;

/**
 * The transaction in progress. It lives at one node at a time, and is carried over to another one
 * by its script. Guarded by the client's lock.
 */
final class Transaction {
  /** Bytes of a result that a transaction which may write gets in one answer. */
  private static final int RESULT_BYTES_MAX = 15 << 20;

  private final ClientState state;
  private final ClientOptions options;
  private boolean readOnly;
  private final TransactionScript script;
  private boolean foreignKeys;

  /** Whether its steps so far have certainly written nothing. */
  private boolean onlyRead = true;

  /** Whether a read-only transaction could take its steps again, and results may be large. */
  private boolean mayStream;

  /** What it has shown since it became a read-only one by itself; null if it has not. */
  private StreamedReads streamed;

  /** Whether it takes the place of one that had become read-only, with its clock and seed. */
  private boolean successor;

  /** Where it lives, if the link is open; null before a node has answered. */
  private Link link;

  /** Why the cluster has ended it, and the application must do so too; null if it has not. */
  private SQLException end;

  /** Its number there, and before that the one it was last begun with. */
  private long number;

  // From the receipts; 0 before the first.
  private long clockMillis;
  private long seed;

  /** One that begins with the request. */
  Transaction(ClientState state, ClientOptions options, Request first) {
    this(state, options, new TransactionScript(options.failoverScriptBytesMax()));
    readOnly = first.readOnly();
    // Not where the application has set a limit itself.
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

  /** Whether it runs with foreign keys. */
  boolean foreignKeys() {
    return foreignKeys;
  }

  /** Whether what its steps did is the same without foreign keys, and can be done again. */
  boolean canLeaveForeignKeys() {
    return onlyRead && script.isKept();
  }

  /**
   * Goes on without foreign keys. SQLite switches them before a transaction only, so its steps are
   * taken again in one that begins without them.
   */
  void leaveForeignKeys() {
    foreignKeys = false;
    leave();
  }

  private boolean canStream(Request request) {
    return mayStream && script.isKept() && request.isPlainQuery();
  }

  /**
   * Whether the node is to refuse a large result of the request, rather than write it to a file.
   */
  boolean prefersStreaming(Request request) {
    return canStream(request) && !state.expectsWriteAfter(request);
  }

  /**
   * Goes on as a read-only one, where results are streamed, if it has done nothing but read.
   *
   * @param large the request whose result was too large: no step
   * @return false if it cannot: then it goes on as before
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

  /** Null unless it has become a read-only one by itself. */
  StreamedReads streamed() {
    return streamed;
  }

  /** One that may write, and is where this one was when it became read-only. It lives nowhere. */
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

  /** Whether a node of this version of the protocol needs a Resume, or it can begin anew there. */
  boolean needsResume(int version) {
    return !script.isEmpty()
        || (successor && clockMillis != 0 && version >= ClientMessage.Resume.NO_STEPS_VERSION);
  }

  /** Whether this very request is its last step. */
  boolean endsWith(Request request) {
    return script.endsWith(request);
  }

  /** Whether it has shown or changed nothing so far, so that losing it loses nothing. */
  boolean isEmpty() {
    return script.isEmpty();
  }

  boolean isKept() {
    return script.isKept();
  }

  /** Whether it goes on at the end of this link. */
  boolean livesAt(Link other) {
    return link == other;
  }

  /** The link to the node where it lives, or null if it lives nowhere at the moment. */
  Link link() {
    return link != null && link.isOpen() ? link : null;
  }

  long number() {
    return number;
  }

  /** A number that no node has seen of this connection. */
  long renumber() {
    number = ++state.lastTransaction;
    return number;
  }

  /** A node has answered for it. */
  void livesAtNow(Link answering) {
    link = answering;
  }

  /** It lives nowhere; what the node still has of it is rolled back. */
  void leave() {
    link = null;
  }

  /** It is rolled back, and nothing may take its place before the application has noticed. */
  void endedBy(SQLException reason) {
    leave();
    end = reason;
  }

  /**
   * It is rolled back, and may succeed if it is run again. Libraries such as Quartz catch the error
   * and go on writing: they count on a transaction that stays failed.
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
   * To be called before anything is done in it.
   *
   * @throws SQLException 25P02 if it was ended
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

  /** A step was taken. */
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
   * Whether a read-only transaction can check the step's receipt: that of errors and of rows in a
   * file it cannot. A step that was too large is forgotten.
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
   * The request that carries it over to another node.
   *
   * @throws SQLException 40001 if its script is not kept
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
