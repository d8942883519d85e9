package dev.lockstep.server.transaction.state;

import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.lock.LockManager;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The state machine of a transaction:
 *
 * <pre>
 * IDLE ⇄ WORKING ⇄ COMMITTING → ENDED     (and from IDLE and WORKING to ENDED)
 * </pre>
 *
 * Safe for use by several threads.
 */
public final class TransactionState {
  public enum Phase {
    /** The transaction is waiting for its client's next request. */
    IDLE,
    WORKING,
    /** The commit has been proposed to the log, and its outcome is pending. */
    COMMITTING,
    ENDED
  }

  private final LongSupplier nanoTime;
  private final Runnable onEnd;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final long beganNanos;
  private volatile Phase phase = Phase.IDLE;
  private volatile long activeNanos;
  private volatile boolean cancelled;
  private volatile TransactionLostException endReason;

  /**
   * A label for what the transaction is currently waiting for, or null. Waits for locks are not
   * recorded here.
   */
  private volatile String waitType;

  /**
   * Creates the state of a transaction that begins now.
   *
   * @param onEnd releases all of the transaction's resources; called once, and must not block
   */
  public TransactionState(LongSupplier nanoTime, Runnable onEnd) {
    this.nanoTime = nanoTime;
    this.onEnd = onEnd;
    this.beganNanos = nanoTime.getAsLong();
    this.activeNanos = beganNanos;
  }

  public Phase phase() {
    return phase;
  }

  public boolean isOver() {
    return phase == Phase.ENDED;
  }

  public synchronized void beginRequest() throws TransactionLostException {
    move(Phase.WORKING);
    cancelled = false;
  }

  public synchronized void endRequest() {
    touch();
    if (phase == Phase.WORKING) {
      phase = Phase.IDLE;
    }
  }

  public synchronized void beginCommit() throws TransactionLostException {
    move(Phase.COMMITTING);
  }

  /**
   * Takes back {@link #beginCommit}, after replicas have returned the commit without running it.
   */
  public synchronized void takeBackCommit() {
    if (phase == Phase.COMMITTING) {
      phase = Phase.WORKING;
    }
  }

  private void move(Phase next) throws TransactionLostException {
    check();
    if (phase == Phase.COMMITTING) {
      throw new IllegalStateException("a transaction that is being committed cannot be " + next);
    }
    phase = next;
  }

  /**
   * Ends the transaction. Idempotent; never blocks.
   *
   * @param reason why the transaction was aborted, or null for a normal commit or rollback
   */
  public void end(TransactionLostException reason) {
    endUnlessIn(Phase.ENDED, reason);
  }

  /** Ends the transaction, but first waits for the outcome of a commit that is in the log. */
  public void endAfterCommit(TransactionLostException reason, long millisMax) {
    endUnlessIn(Phase.COMMITTING, reason);
    if (!isOver()) {
      Blocking.await(ended, millisMax);
      end(reason);
    }
  }

  /** Ends the transaction unless its commit is in the log. Never blocks. */
  public void endUnlessCommitting(TransactionLostException reason) {
    endUnlessIn(Phase.COMMITTING, reason);
  }

  private void endUnlessIn(Phase spared, TransactionLostException reason) {
    synchronized (this) {
      if (phase == Phase.ENDED || phase == spared) {
        return;
      }
      endReason =
          reason != null
              ? reason
              : new TransactionLostException(
                  SqlState.NO_ACTIVE_TRANSACTION, "the transaction is over");
      phase = Phase.ENDED;
    }
    onEnd.run();
    ended.complete(null);
  }

  /** Aborts the transaction, and returns {@code reason} for the caller to throw. */
  public TransactionLostException lose(TransactionLostException reason) {
    end(reason);
    return reason;
  }

  public TransactionLostException lose(SqlState sqlState, String message) {
    return lose(new TransactionLostException(sqlState, message));
  }

  public TransactionLostException lose(SQLException fault) {
    return lose(TransactionLostException.of(ReplicaFault.of(fault)));
  }

  /**
   * Aborts the transaction if it has exceeded one of its time limits.
   *
   * @param wait the lock for which the transaction is waiting, or null
   */
  public void endIfTimedOut(long now, TransactionLimits limits, LockManager.Wait wait) {
    if (wait != null && exceeds(now - wait.sinceNanos(), limits.turnMillisMax())) {
      abort(
          SqlState.LOCK_NOT_AVAILABLE,
          "waited for its turn for more than "
              + limits.turnMillisMax()
              + " ms: other transactions take too long");
    } else if (phase == Phase.IDLE && isInactiveFor(limits.idleMillisMax(), now)) {
      abort(
          SqlState.IDLE_IN_TRANSACTION_TIMEOUT,
          "was idle for more than " + limits.idleMillisMax() + " ms");
    } else if (exceeds(now - beganNanos, limits.totalMillisMax())) {
      abort(SqlState.TRANSACTION_TIMEOUT, "took more than " + limits.totalMillisMax() + " ms");
    }
  }

  public boolean isInactiveFor(long millis, long now) {
    return exceeds(now - activeNanos, millis);
  }

  private static boolean exceeds(long nanos, long millisMax) {
    return nanos > TimeUnit.MILLISECONDS.toNanos(millisMax);
  }

  void abort(SqlState sqlState, String reason) {
    lose(sqlState, "the transaction " + reason);
  }

  /** Throws if the transaction has ended. */
  public void check() throws TransactionLostException {
    if (phase == Phase.ENDED) {
      throw new TransactionLostException(endReason.state(), endReason.getMessage());
    }
  }

  /** Marks the current request as cancelled. */
  public void cancel() {
    cancelled = true;
  }

  /**
   * Returns whether work on the current request should stop, because the request was cancelled or
   * the transaction has ended.
   */
  public boolean isCancelledOrEnded() {
    return cancelled || isOver();
  }

  /** Records client activity, which resets the idle timer. */
  public void touch() {
    activeNanos = nanoTime.getAsLong();
  }

  public long beganNanos() {
    return beganNanos;
  }

  /** Returns the time of the client's last activity, normally the end of its last request. */
  public long activeNanos() {
    return activeNanos;
  }

  public String waitType() {
    return waitType;
  }

  public void setWaitType(String type) {
    waitType = type;
  }
}
