package dev.lockstep.replica;

import dev.lockstep.jdbc.spi.LocalReplica.Requirements;
import dev.lockstep.jdbc.spi.RemoteReason;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Tracks how up to date the replica's file is. The file is <em>confirmed</em> as current when a
 * linearizable poll has reached the end of the change feed and its changes are stored. A read that
 * needs a more recent confirmation wakes the polling thread and waits briefly. Thread-safe.
 */
final class Confirmations {
  /**
   * How long a read waits for the local replica to catch up before the read is sent to a cluster
   * node instead. Without a wait, the replica might never be used: it must be as recent as all data
   * that the application has seen, and each read from a node shows the application still newer
   * data.
   */
  private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /**
   * Records how current the replica's file was after a poll of the change feed.
   *
   * @param logIndex the file contains all changes up to this Raft log index
   * @param askedNanos when the poll began; the file contains all changes committed before this time
   */
  private record Confirmation(long logIndex, long askedNanos) {}

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition confirmed = lock.newCondition();
  private final Condition demanded = lock.newCondition();
  private volatile Confirmation latest;
  private boolean hasDemand;

  /** Whether the feed has changes that the latest poll may have missed. */
  private boolean hasNews;

  /**
   * Whether the last poll of the feed took longer than a read may wait. If so, reads do not wait
   * for the next poll.
   */
  private boolean slow;

  /**
   * Checks that the replica is recent enough for a read that begins now, waiting briefly for it to
   * catch up.
   *
   * @throws RemoteReadException if the replica is still too old
   */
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
      // The poll of the change feed that reads asked for is now complete. If a waiting read needs
      // even newer data, it will set hasDemand again.
      hasDemand = false;
      confirmed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  void feedMoved() {
    lock.lock();
    try {
      hasNews = true;
      demanded.signal();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Blocks the polling thread until the feed moves, a read requests a poll, or the pause is over.
   */
  void awaitDemand(Duration pause) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long leftNanos = pause.toNanos();
      while (!hasDemand && !hasNews && leftNanos > 0) {
        leftNanos = demanded.awaitNanos(leftNanos);
      }
      hasNews = false;
    } finally {
      lock.unlock();
    }
  }

  Optional<Duration> age() {
    return Optional.ofNullable(latest)
        .map(confirmation -> Duration.ofNanos(System.nanoTime() - confirmation.askedNanos()));
  }
}
