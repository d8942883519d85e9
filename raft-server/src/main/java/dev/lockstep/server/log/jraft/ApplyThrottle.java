package dev.lockstep.server.log.jraft;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Delays the applying of entries on a follower that serves no reads, so that batches become larger.
 * Each batch needs a SQLite commit, which costs as much as ten small writes. Used only by
 * SOFAJRaft's apply thread.
 */
final class ApplyThrottle {
  /**
   * The minimum time between applying two batches of log entries on a follower that serves no
   * reads.
   */
  static final long APART_NANOS = TimeUnit.MILLISECONDS.toNanos(30);

  /** How long after a read this follower applies log entries without delaying them. */
  static final long READ_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final LongSupplier nanoTime;
  private final LongConsumer pause;
  private long begunNanos;
  private long readNanos;

  ApplyThrottle(LongSupplier nanoTime, LongConsumer pause) {
    this.nanoTime = nanoTime;
    this.pause = pause;
    this.begunNanos = nanoTime.getAsLong() - APART_NANOS;
    this.readNanos = begunNanos - READ_NANOS;
  }

  /**
   * Sleeps before a batch of committed entries is applied, if this member is a follower without
   * recent reads and the previous batch was applied only moments ago.
   *
   * @param follows whether another member is known to lead
   * @param read whether the state was read since the last call
   */
  void await(boolean follows, boolean read) {
    long now = nanoTime.getAsLong();
    if (read) {
      readNanos = now;
    }
    long early = begunNanos + APART_NANOS - now;
    if (follows && early > 0 && now - readNanos > READ_NANOS) {
      pause.accept(early);
      now += early;
    }
    begunNanos = now;
  }
}
