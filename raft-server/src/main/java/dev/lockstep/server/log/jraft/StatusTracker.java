package dev.lockstep.server.log.jraft;

import dev.lockstep.server.log.LogStatus;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Holds this member's Raft status. SOFAJRaft's thread writes it; any thread may read or wait. */
final class StatusTracker {
  private volatile LogStatus status = new LogStatus(LogStatus.Role.FOLLOWER, 0, "");

  LogStatus get() {
    return status;
  }

  synchronized void set(LogStatus changed) {
    // STOPPED is a final state.
    if (status.role() != LogStatus.Role.STOPPED) {
      status = changed;
      notifyAll();
    }
  }

  /** Sets the status to {@code corrected} if it still equals {@code known}. */
  synchronized void replace(LogStatus known, LogStatus corrected) {
    if (status.equals(known)) {
      set(corrected);
    }
  }

  /**
   * Waits until the status satisfies the predicate or the timeout expires.
   *
   * @return the latest status, which may not satisfy the predicate
   */
  synchronized LogStatus await(Predicate<LogStatus> wanted, long timeoutMillis) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    while (!wanted.test(status)) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        break;
      }
      try {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    return status;
  }
}
