package dev.lockstep.server.apply;

import java.util.concurrent.TimeUnit;

/**
 * An entry that has failed alone on this node, and the timing of what the node does about it.
 * Confined to the apply thread. Times are readings of {@link System#nanoTime}.
 */
final class FailingEntry {
  /** One death is usually a kill that has nothing to do with the entry. */
  static final int DEATHS_TO_FAIL = 2;

  /** After so many deaths the node no longer runs the entry. */
  static final int DEATHS_MAX = 4;

  /** Other work may hold the memory, so the entry is retried this long before it is blamed. */
  private static final long MEMORY_GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Must be less than {@link ResourceShortage#NO_MEMORY_MILLIS_MAX}, which stops the node. */
  private static final long MEMORY_NANOS_MAX = TimeUnit.SECONDS.toNanos(45);

  private static final long BACKOFF_NANOS_MIN = TimeUnit.SECONDS.toNanos(2);
  private static final long BACKOFF_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
  private static final long BACKOFF_AFTER_DEATH_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final long index;
  private final long deaths;
  private final long firstNanos;
  private long lastNanos;
  private EntryFault fault;
  private boolean local;

  FailingEntry(long index, EntryFault fault, long deaths, long now) {
    this.index = index;
    this.fault = fault;
    this.deaths = deaths;
    this.firstNanos = now;
    this.lastNanos = now;
  }

  long index() {
    return index;
  }

  EntryFault fault() {
    return fault;
  }

  long firstNanos() {
    return firstNanos;
  }

  void failedAgain(EntryFault newFault, long now) {
    fault = newFault;
    lastNanos = now;
  }

  /** Notes that another member has applied the entry, so the fault is this node's. */
  void markLocal() {
    local = true;
  }

  /** Whether the other members must be asked before the entry is run again. */
  boolean needsVerdict() {
    return !local && (fault != EntryFault.MEMORY || lastNanos - firstNanos >= MEMORY_GRACE_NANOS);
  }

  /** Whether to run the entry again although there is no verdict. The backoff doubles. */
  boolean isRetryDue(long now) {
    if (fault == EntryFault.DEATH) {
      return deaths < DEATHS_MAX && now - lastNanos >= BACKOFF_AFTER_DEATH_NANOS;
    }
    return now - lastNanos
        >= Math.min(BACKOFF_NANOS_MAX, Math.max(BACKOFF_NANOS_MIN, lastNanos - firstNanos));
  }

  /**
   * Whether this node should give up, and copy the state of a member that has applied the entry.
   */
  boolean needsCopy() {
    return local
        && (deaths >= DEATHS_MAX
            || (fault == EntryFault.MEMORY && lastNanos - firstNanos >= MEMORY_NANOS_MAX));
  }
}
