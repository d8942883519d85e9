package dev.lockstep.server.transaction;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.NoteLockHolders;
import dev.lockstep.server.command.TransactionCommand;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The transactions that have locked rows, by their seeds, as the log has noted them. Row locks live
 * only on the leader, so a new leader lets nobody else write until these transactions have resumed.
 * The note is kept in memory: a node that has missed it only waits for nobody. Thread-safe.
 */
public final class ReturningHolders {
  /** Bounds the wait for a client that has died with the leader. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final LongSupplier nanoTime;
  private final Set<Long> noted = ConcurrentHashMap.newKeySet();
  private final Set<Long> awaited = ConcurrentHashMap.newKeySet();
  private volatile long ledSinceNanos;
  private volatile boolean leads;

  ReturningHolders(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  void applying(Command command) {
    if (command instanceof NoteLockHolders note) {
      noted.clear();
      noted.addAll(note.seeds());
    } else if (command instanceof TransactionCommand commit && !noted.isEmpty()) {
      noted.remove(commit.seed());
    }
  }

  void leadershipGained() {
    awaited.clear();
    awaited.addAll(noted);
    ledSinceNanos = nanoTime.getAsLong();
    leads = true;
  }

  void leadershipLost() {
    leads = false;
  }

  /** Records that a transaction has its locks again, or will never have them. */
  public void returned(long seed) {
    awaited.remove(seed);
  }

  /** Whether others must wait. That also holds on a follower, which may lead at any moment. */
  public boolean areAwaited() {
    return leads
        ? !awaited.isEmpty() && nanoTime.getAsLong() - ledSinceNanos < GRACE_NANOS
        : !noted.isEmpty();
  }

  Set<Long> noted() {
    return Set.copyOf(noted);
  }
}
