package dev.lockstep.server.transaction;

import dev.lockstep.sql.error.SqlState;
import java.util.function.LongSupplier;

/**
 * The state machine of a transaction:
 *
 * <pre>
 * IDLE ⇄ WORKING → COMMITTING → ENDED     (and from IDLE and WORKING to ENDED)
 * </pre>
 *
 * Safe for use by several threads.
 */
final class TransactionState {
  enum Phase {
    /** Between two requests of its client. */
    IDLE,
    WORKING,
    /** Its commit is given to the log, which decides about it. */
    COMMITTING,
    ENDED
  }

  private final LongSupplier nanoTime;
  private final Runnable onEnd;
  private final long beganNanos;
  private volatile Phase phase = Phase.IDLE;
  private volatile long activeNanos;
  private volatile boolean cancelled;
  private volatile TransactionLostException endReason;

  /** What it waits for other than a lock; null if nothing. */
  private volatile String waitType;

  /**
   * @param onEnd releases all that the transaction has; called once, and must not block
   */
  TransactionState(LongSupplier nanoTime, Runnable onEnd) {
    this.nanoTime = nanoTime;
    this.onEnd = onEnd;
    this.beganNanos = nanoTime.getAsLong();
    this.activeNanos = beganNanos;
  }

  Phase phase() {
    return phase;
  }

  boolean isOver() {
    return phase == Phase.ENDED;
  }

  synchronized void beginRequest() throws TransactionLostException {
    move(Phase.WORKING);
    cancelled = false;
  }

  synchronized void endRequest() {
    touch();
    if (phase == Phase.WORKING) {
      phase = Phase.IDLE;
    }
  }

  synchronized void beginCommit() throws TransactionLostException {
    move(Phase.COMMITTING);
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
   * @param reason null if its owner wants it so
   */
  void end(TransactionLostException reason) {
    synchronized (this) {
      if (phase == Phase.ENDED) {
        return;
      }
      endReason =
          reason != null
              ? reason
              : new TransactionLostException(
                  SqlState.NO_ACTIVE_TRANSACTION.code(), "the transaction is over");
      phase = Phase.ENDED;
    }
    onEnd.run();
  }

  /** Ends the transaction, and returns what its client is told. */
  TransactionLostException lose(TransactionLostException reason) {
    end(reason);
    return reason;
  }

  /** Throws if the transaction has ended. */
  void check() throws TransactionLostException {
    if (phase == Phase.ENDED) {
      throw new TransactionLostException(endReason.sqlState(), endReason.getMessage());
    }
  }

  /** Marks the current request as cancelled. */
  void cancel() {
    cancelled = true;
  }

  /** Whether the request was cancelled or the transaction has ended. */
  boolean isUnwanted() {
    return cancelled || isOver();
  }

  /** Records client activity, which resets the idle timer. */
  void touch() {
    activeNanos = nanoTime.getAsLong();
  }

  long beganNanos() {
    return beganNanos;
  }

  /** When its last request ended. */
  long activeNanos() {
    return activeNanos;
  }

  String waitType() {
    return waitType;
  }

  void setWaitType(String type) {
    waitType = type;
  }
}
