package dev.lockstep.server.crash;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers when work last ran to its end in this process. This is a cache: newer work displaces
 * older. Slow work has a table of its own, because a crash is most likely to meet it, and a flood
 * of quick statements would displace it. Thread-safe; a race can only make a time inexact.
 */
final class Completions {
  private static final int ENTRIES = 4_096;
  private static final long SLOW_MILLIS = 20;

  // Each entry is a hash followed by a time.
  private final AtomicLongArray quick = new AtomicLongArray(2 * ENTRIES);
  private final AtomicLongArray slow = new AtomicLongArray(2 * ENTRIES);

  void add(Work work, long begunMillis, long endedMillis) {
    AtomicLongArray table = endedMillis - begunMillis < SLOW_MILLIS ? quick : slow;
    long hash = work.hash();
    table.setRelease(indexOf(hash), hash);
    table.setRelease(indexOf(hash) + 1, endedMillis);
  }

  /** Returns whether the work is known to have ended after the given time. */
  boolean hasAfter(Work work, long millis) {
    long hash = work.hash();
    return hasAfter(quick, hash, millis) || hasAfter(slow, hash, millis);
  }

  private static boolean hasAfter(AtomicLongArray table, long hash, long millis) {
    return table.get(indexOf(hash)) == hash && table.get(indexOf(hash) + 1) > millis;
  }

  private static int indexOf(long hash) {
    return 2 * Math.floorMod(hash, ENTRIES);
  }
}
