package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Extends Raft timeouts while a large entry is in flight. SOFAJRaft copies an entry for each
 * follower under a lock that heartbeats need, and JVM safepoints wait for the copy too. On a busy
 * machine, 32 MiB can outlast the election timeout. The leader therefore announces large entries,
 * and all members extend their timeouts in proportion to the size.
 *
 * <p>This affects only failover time, not safety. Thread-safe.
 */
final class AdaptiveTimeout {
  private static final int MILLIS_PER_MIB = 125;

  /**
   * How long the Raft timeouts stay extended for a large log entry: enough to send, write and apply
   * the entry.
   */
  static final long LASTS_NANOS = TimeUnit.SECONDS.toNanos(15);

  private static final int LARGE_BYTES = 2 << 20;

  private final LongSupplier nanoTime;

  /**
   * Large log entries extend the Raft timeouts for a while, in proportion to their size. Element n
   * is the time at which the extension for the latest entry of n MiB expires.
   */
  private final long[] untilNanos = new long[(PeerMessage.FRAME_BYTES_MAX >> 20) + 1];

  /**
   * When the last timeout extension expires. Checking this field avoids the lock in the common case
   * that no extension is active.
   */
  private volatile long lastUntilNanos;

  AdaptiveTimeout(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.lastUntilNanos = nanoTime.getAsLong();
    Arrays.fill(untilNanos, lastUntilNanos);
  }

  static boolean isLarge(long bytes) {
    return bytes >= LARGE_BYTES;
  }

  /**
   * Creates the message that announces a large entry: a ping whose timestamp field holds the
   * negated size. Older versions answer it as an ordinary ping.
   */
  static PingRequest announcement(int bytes) {
    return PingRequest.newBuilder().setSendTimestamp(-bytes).build();
  }

  void recordPing(PingRequest ping) {
    expect(-ping.getSendTimestamp());
  }

  /**
   * Notes that a message or log entry of this size is in transit. If it is large, the Raft timeouts
   * are temporarily extended.
   */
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
