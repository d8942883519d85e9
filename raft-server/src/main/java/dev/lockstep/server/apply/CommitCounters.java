package dev.lockstep.server.apply;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the outcomes of the commits applied since startup. Thread-safe. */
final class CommitCounters {
  private final AtomicLong inPlace = new AtomicLong();
  private final AtomicLong certified = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();
  private final AtomicLong lastIndex = new AtomicLong();

  void committedInPlace() {
    inPlace.incrementAndGet();
  }

  /** Counts the commit at this log index once, even if its batch is applied a second time. */
  void certified(long index, boolean same) {
    if (lastIndex.getAndAccumulate(index, Math::max) < index) {
      (same ? certified : refused).incrementAndGet();
    }
  }

  void describe(Map<String, String> values) {
    values.put("transactions.committedInPlace", inPlace.toString());
    values.put("transactions.certified", certified.toString());
    values.put("transactions.lostAtCommit", refused.toString());
    // Always 0: replicas rerun every query of a committed transaction and skip none. The status key
    // is kept for tools that expect it.
    values.put("transactions.readsSkipped", "0");
  }
}
