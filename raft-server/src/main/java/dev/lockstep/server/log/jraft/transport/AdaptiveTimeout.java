package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * How much longer than usual members wait for each other while a large entry is under way. The
 * engine copies an entry for each member under the lock that this member's heartbeats need, and a
 * JVM that wants to pause waits for the end of such a copy. On a busy machine 32 MiB take longer
 * than the election timeout. So a leader announces the entry, and all wait in proportion to it.
 *
 * <p>Nothing but the time of a failover depends on this. Safe for use by several threads.
 */
final class AdaptiveTimeout {
  private static final int MILLIS_PER_MIB = 125;

  /** Until the entry is sent, written and applied. */
  static final long LASTS_NANOS = TimeUnit.SECONDS.toNanos(15);

  private static final int LARGE_BYTES = 2 << 20;

  private final LongSupplier nanoTime;

  /** When the patience with entries ends, by their size in MiB. */
  private final long[] untilNanos = new long[(PeerMessage.FRAME_BYTES_MAX >> 20) + 1];

  /** The latest of those, so that the usual case takes no lock. */
  private volatile long lastUntilNanos;

  AdaptiveTimeout(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.lastUntilNanos = nanoTime.getAsLong();
    Arrays.fill(untilNanos, lastUntilNanos);
  }

  static boolean isLarge(long bytes) {
    return bytes >= LARGE_BYTES;
  }

  /** A ping with the negated size in place of the time, which former versions just answer. */
  static PingRequest announcement(int bytes) {
    return PingRequest.newBuilder().setSendTimestamp(-bytes).build();
  }

  void heard(PingRequest ping) {
    expect(-ping.getSendTimestamp());
  }

  /** A message or an entry of this size is under way. */
  void expect(long bytes) {
    if (isLarge(bytes)) {
      extend((int) Math.min(bytes >> 20, untilNanos.length - 1));
    }
  }

  private synchronized void extend(int mib) {
    untilNanos[mib] = nanoTime.getAsLong() + LASTS_NANOS;
    lastUntilNanos = untilNanos[mib];
  }

  int extraMillis() {
    long now = nanoTime.getAsLong();
    return lastUntilNanos - now > 0 ? largestMib(now) * MILLIS_PER_MIB : 0;
  }

  private synchronized int largestMib(long nowNanos) {
    int mib = untilNanos.length - 1;
    while (mib > 0 && untilNanos[mib] - nowNanos <= 0) {
      mib--;
    }
    return mib;
  }
}
