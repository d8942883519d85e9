package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.TransactionParameters;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/**
 * Applies the time limits to a transaction at READ COMMITTED while it has only early reads, because
 * no node knows it yet. Guarded by the client's lock.
 */
final class EarlyTime {
  private final TransactionParameters limits;
  private final long beganNanos;
  private long usedNanos;

  EarlyTime(TransactionParameters limits, long nowNanos) {
    this.limits = limits;
    this.beganNanos = nowNanos;
    this.usedNanos = nowNanos;
  }

  /** Notes the end of a request. */
  void used(long nowNanos) {
    usedNanos = nowNanos;
  }

  /** Returns the error that ends the transaction, or null if it may go on. */
  SQLException exceeded(long nowNanos) {
    if (isOver(limits.idleMillisMax(), nowNanos - usedNanos)) {
      return DriverSqlState.IDLE_IN_TRANSACTION_TIMEOUT.rollback(
          "the transaction was idle for more than " + limits.idleMillisMax() + " ms");
    }
    return isOver(limits.totalMillisMax(), nowNanos - beganNanos)
        ? DriverSqlState.TRANSACTION_TIMEOUT.rollback(
            "the transaction took more than " + limits.totalMillisMax() + " ms")
        : null;
  }

  private static boolean isOver(int millisMax, long nanos) {
    return millisMax != 0 && nanos > TimeUnit.MILLISECONDS.toNanos(millisMax);
  }

  /** Returns the time that a node may still give the transaction, or 0 for its own limit. */
  int millisLeft(long nowNanos) {
    long spent = TimeUnit.NANOSECONDS.toMillis(nowNanos - beganNanos);
    return limits.totalMillisMax() == 0 ? 0 : (int) Math.max(1, limits.totalMillisMax() - spent);
  }
}
