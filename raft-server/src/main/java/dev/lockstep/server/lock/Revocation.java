package dev.lockstep.server.lock;

import dev.lockstep.server.lock.LockRequest.Conflict;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Takes range locks away from owners that pause. Row locks stay. Not thread-safe. */
final class Revocation {
  /**
   * Bounds the wait for a lock owner that pauses too briefly to ever reach its idle timeout. After
   * a request has waited for {@code ROW_WAIT_FACTOR * longIdleNanos}, the range locks that block it
   * may be revoked during any pause of their owner.
   */
  private static final int ROW_WAIT_FACTOR = 4;

  private final HeldLocks held;
  private final LongSupplier nanoTime;
  private final long shortIdleNanos;
  private final long longIdleNanos;

  Revocation(HeldLocks held, LongSupplier nanoTime, long shortIdleMillis, long longIdleMillis) {
    this.held = held;
    this.nanoTime = nanoTime;
    this.shortIdleNanos = TimeUnit.MILLISECONDS.toNanos(shortIdleMillis);
    this.longIdleNanos = TimeUnit.MILLISECONDS.toNanos(Math.max(shortIdleMillis, longIdleMillis));
  }

  /** Whether the blocker of a waiting request has paused for too long. */
  boolean isDue(LockRequest request) {
    Conflict conflict = request.conflict;
    LockOwner.Idleness idleness = idlenessOf(conflict.blocker());
    if (idleness == null
        || request.isParked()
        || !conflict.held()
        || conflict.isPinned()
        || conflict.blocker().irrevocable) {
      return false;
    }
    long now = nanoTime.getAsLong();
    // The lock on the write connection is revoked sooner than other locks. It blocks all other
    // writers, and a transaction that loses it merely has to rerun its statements.
    boolean writer = conflict.other().mode() == LockMode.WRITER;
    boolean patient = !writer && shortIdleNanos > 0 && idleness.patient().getAsBoolean();
    return now - idleness.sinceNanos() >= (patient ? longIdleNanos : shortIdleNanos)
        || now - request.sinceNanos >= (writer ? 1 : ROW_WAIT_FACTOR) * longIdleNanos;
  }

  /** An owner that waits through another's pause counts as pausing itself. Null if it is busy. */
  private static LockOwner.Idleness idlenessOf(LockOwner owner) {
    return owner.request != null && owner.request.isParked()
        ? new LockOwner.Idleness(owner.request.sinceNanos, () -> true)
        : owner.idleness;
  }

  /** Takes the range locks that a request waits for away from its blocker. */
  void revoke(LockRequest request) {
    LockOwner blocker = request.conflict.blocker();
    held.remove(blocker, lock -> !lock.mode().isPinned() && request.waitsFor(lock));
    blocker.revoked = true;
  }
}
