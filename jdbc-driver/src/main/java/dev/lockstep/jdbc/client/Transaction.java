package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ServerMessage.Stepped;
import java.sql.SQLException;
import java.util.List;

/**
 * The transaction in progress. It lives at one node at a time, and is carried over to another one
 * by its script. Guarded by the client's lock.
 */
final class Transaction {
  /** Bytes of a result that a transaction which may write gets in one answer. */
  static final int RESULT_BYTES_MAX = 15 << 20;

  private final ClientState state;
  private final ClientOptions options;
  private boolean readOnly;
  private final Script script;
  private boolean foreignKeys;

  /** Whether its steps so far have certainly written nothing. */
  private boolean onlyRead = true;

  private boolean locksRows;

  /** Whether it is a read-only one since a result was too large. */
  private boolean hadLargeResult;

  /** Where it lives, if the link is open; null before a node has answered. */
  private Link link;

  /** Why the cluster has ended it, and the application must do so too; null if it has not. */
  private SQLException end;

  /** Its number there, and before that the one it was last begun with. */
  private long number;

  // From the receipts.
  private long clockMillis;
  private long seed;

  Transaction(ClientState state, ClientOptions options, boolean readOnly) {
    this.state = state;
    this.options = options;
    this.readOnly = readOnly;
    this.foreignKeys = state.foreignKeys;
    this.script = new Script(options.failoverScriptBytesMax());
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

  /**
   * Goes on as a read-only one, where results may have any size, if it has done nothing but read
   * and the application has set no limit itself.
   *
   * @param refused the request whose result was too large: no step
   * @return false if it cannot: then it goes on as before
   */
  boolean becomeReadOnly(Request refused) {
    if (readOnly
        || !onlyRead
        || locksRows
        || !refused.onlyReads()
        || refused.locksRows()
        || !script.isKept()
        || script.hasCursors()
        || !state.mayStream(options)) {
      return false;
    }
    script.forget(refused);
    state.hadLargeResult(refused);
    hadLargeResult = true;
    readOnly = true;
    leave();
    return true;
  }

  /**
   * Why a write is refused since it has become a read-only one.
   *
   * @return 40001 if its result was not large after all: run again, it may write
   */
  SQLException cannotWrite(SQLException refusal) {
    if (hadLargeResult || script.bytesRead() >= RESULT_BYTES_MAX) {
      return SqlState.READ_ONLY.exception(
          "the transaction has read a result that is too large to be compared when it commits: it"
              + " cannot write any more; commit or roll back first",
          refusal);
    }
    state.forgetLargeResults();
    SQLException conflict =
        SqlState.TRANSACTION_LOST.exception(
            "the transaction was begun for a large result, and cannot write: run it again",
            refusal);
    lostTo(conflict);
    return conflict;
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
    onlyRead &= request.onlyReads();
    locksRows |= request.locksRows();
    if (!readOnly) {
      cursors.forEach(cursor -> cursor.isCoveredBy(receipt.seen()));
    }
    script.add(request, receipt, cursors);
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
