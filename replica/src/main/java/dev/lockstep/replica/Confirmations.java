package dev.lockstep.replica;

import dev.lockstep.jdbc.spi.LocalReplica.Requirements;
import dev.lockstep.jdbc.spi.RemoteReason;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Knows how fresh the file is. A linearizable poll that reaches the end of the feed
 * <em>confirms</em> the file, once its changes are stored. A read that needs a newer confirmation
 * wakes the follower and waits briefly. Thread-safe.
 */
final class Confirmations {
  /**
   * How long a read waits. Asking a node at once would show the process yet newer changes, and the
   * next read would be behind again.
   */
  private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /**
   * The file has all changes up to a log index, and all that were committed when the poll began.
   */
  private record Confirmation(long logIndex, long askedNanos) {}

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition confirmed = lock.newCondition();
  private final Condition demanded = lock.newCondition();
  private volatile Confirmation latest;
  private boolean hasDemand;

  /** Whether the last poll took longer than a read waits, which makes waiting pointless. */
  private boolean slow;

  /** Returns if the file is fresh enough for a read that begins now. */
  void require(Requirements requirements) throws RemoteReadException {
    long startNanos = System.nanoTime();
    if (shortfall(requirements, startNanos) == null) {
      return;
    }
    await(requirements, startNanos);
    RemoteReason shortfall = shortfall(requirements, startNanos);
    if (shortfall != null) {
      throw new RemoteReadException(shortfall);
    }
  }

  private RemoteReason shortfall(Requirements requirements, long startNanos) {
    Confirmation confirmation = latest;
    if (confirmation == null
        || startNanos - confirmation.askedNanos() > requirements.ageNanosMax()) {
      return RemoteReason.STALE;
    }
    return confirmation.logIndex() < requirements.logIndexMin() ? RemoteReason.BEHIND : null;
  }

  private void await(Requirements requirements, long startNanos) {
    lock.lock();
    try {
      long leftNanos = slow ? 0 : WAIT_NANOS;
      while (shortfall(requirements, startNanos) != null) {
        hasDemand = true;
        demanded.signal();
        if (leftNanos <= 0) {
          slow = true;
          return;
        }
        leftNanos = confirmed.awaitNanos(leftNanos);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }

  void confirm(long logIndex, long askedNanos) {
    lock.lock();
    try {
      latest = new Confirmation(logIndex, askedNanos);
      slow = System.nanoTime() - askedNanos > WAIT_NANOS;
      // A read that this confirmation does not satisfy will demand another.
      hasDemand = false;
      confirmed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Pauses the follower until a read needs a new confirmation, or the time is over. */
  void awaitDemand(Duration pause) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long leftNanos = pause.toNanos();
      while (!hasDemand && leftNanos > 0) {
        leftNanos = demanded.awaitNanos(leftNanos);
      }
    } finally {
      lock.unlock();
    }
  }

  Optional<Duration> age() {
    return Optional.ofNullable(latest)
        .map(confirmation -> Duration.ofNanos(System.nanoTime() - confirmation.askedNanos()));
  }
}
