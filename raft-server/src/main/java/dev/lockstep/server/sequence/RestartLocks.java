package dev.lockstep.server.sequence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * A readers-writer lock for each sequence. A transaction shares it from its first number to its
 * end, and a restart takes it alone. So a restart gives out no number again that an open
 * transaction has. A waiting restart goes before new transactions. Thread-safe; never blocks.
 */
final class RestartLocks {
  /** The answer to a request for a lock. */
  sealed interface Answer {
    record Granted() implements Answer {}

    /** The request must be repeated after the event. */
    record Wait(CompletableFuture<?> event) implements Answer {}

    /** The owner has numbers of the sequence, and another restart waits for it. */
    record Deadlock() implements Answer {}
  }

  /** A transaction or an autocommit write. Guarded by the monitor of the locks. */
  static final class Owner {
    private final Set<String> sequences = new HashSet<>(0);
    private boolean isClosed;
  }

  private static final class Entry {
    final Set<Owner> users = new HashSet<>();
    CompletableFuture<Void> released = new CompletableFuture<>();

    /** Who has the lock alone, or waits for that; otherwise null. */
    Owner restarter;

    boolean isGranted;
  }

  private static final Answer GRANTED = new Answer.Granted();

  /** Beyond so many, the times of restarts are merged. */
  private static final int RESTARTS_MAX = 10_000;

  private final LongSupplier clockMillis;
  private final Map<String, Entry> entries = new HashMap<>();
  private final Map<String, Long> restartedMillis = new HashMap<>();
  private long anyRestartedMillis = Long.MIN_VALUE;

  RestartLocks(LongSupplier clockMillis) {
    this.clockMillis = clockMillis;
  }

  synchronized Answer share(Owner owner, String sequence) {
    if (owner.isClosed) {
      return GRANTED;
    }
    Entry entry = entries.computeIfAbsent(sequence, _ -> new Entry());
    if (entry.restarter != null && !owner.equals(entry.restarter) && !entry.users.contains(owner)) {
      return new Answer.Wait(entry.released.copy());
    }
    entry.users.add(owner);
    owner.sequences.add(sequence);
    return GRANTED;
  }

  /** After a {@link Answer.Wait} that it gives up, the owner must {@link #withdraw}. */
  synchronized Answer takeAlone(Owner owner, String sequence) {
    if (owner.isClosed) {
      return GRANTED;
    }
    Entry entry = entries.computeIfAbsent(sequence, _ -> new Entry());
    if (entry.restarter != null && !owner.equals(entry.restarter)) {
      return entry.users.contains(owner)
          ? new Answer.Deadlock()
          : new Answer.Wait(entry.released.copy());
    }
    entry.restarter = owner;
    owner.sequences.add(sequence);
    if (!entry.users.stream().allMatch(owner::equals)) {
      return new Answer.Wait(entry.released.copy());
    }
    entry.isGranted = true;
    if (restartedMillis.size() >= RESTARTS_MAX) {
      anyRestartedMillis = clockMillis.getAsLong();
      restartedMillis.clear();
    }
    restartedMillis.put(sequence, clockMillis.getAsLong());
    return GRANTED;
  }

  /** Whether this node has allowed a restart of the sequence at or after the given time. */
  synchronized boolean wasRestartedSince(String sequence, long millis) {
    return restartedMillis.getOrDefault(sequence, anyRestartedMillis) >= millis;
  }

  /** Takes back the restarts for which the owner still waits. */
  void withdraw(Owner owner) {
    release(owner, false);
  }

  /** Releases all locks of the owner, who gets no further ones. Idempotent. */
  void close(Owner owner) {
    release(owner, true);
  }

  private void release(Owner owner, boolean all) {
    List<CompletableFuture<Void>> events = new ArrayList<>(0);
    synchronized (this) {
      owner.isClosed |= all;
      for (String sequence : owner.sequences) {
        Entry entry = entries.get(sequence);
        if (entry == null) {
          continue;
        }
        if (entry.restarter != null) {
          events.add(entry.released);
          entry.released = new CompletableFuture<>();
        }
        if (all) {
          entry.users.remove(owner);
        }
        if (owner.equals(entry.restarter) && (all || !entry.isGranted)) {
          entry.restarter = null;
          entry.isGranted = false;
        }
        if (entry.restarter == null && entry.users.isEmpty()) {
          entries.remove(sequence);
        }
      }
    }
    events.forEach(event -> event.complete(null));
  }
}
