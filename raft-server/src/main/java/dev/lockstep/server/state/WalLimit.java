package dev.lockstep.server.state;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides which snapshots must end because the WAL has outgrown its limit. The checkpoint thread
 * begins an eviction, and the holders of snapshots ask periodically whether it concerns them.
 * Clients' snapshots go first. Only if that does not help are the node's own long reads disturbed.
 * Thread-safe.
 */
public final class WalLimit {
  /** The message of SQLSTATE 72000. */
  public static final String TOO_OLD =
      "snapshot too old: it kept the WAL from being reset, and the WAL has reached its limit"
          + " (wal-mib-max); read again, in shorter transactions";

  /** A snapshot may always last this long. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LongSupplier nanoTime;
  private volatile LongSupplier bytesMax = () -> Long.MAX_VALUE;
  private volatile boolean evicting;
  private volatile boolean overdue;

  WalLimit(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Sets the limit. It is asked for only while the WAL is long, and may read the disk. */
  public void set(LongSupplier bytesMax) {
    this.bytesMax = bytesMax;
  }

  boolean isExceededBy(long walBytes) {
    return walBytes > bytesMax.getAsLong();
  }

  /** Whether a snapshot that was taken at this {@link System#nanoTime} must end now. */
  public boolean isTooOld(long takenNanos) {
    return evicting && nanoTime.getAsLong() - takenNanos > GRACE_NANOS;
  }

  /** Whether ending the clients' snapshots has not freed the WAL, so that backups must hurry. */
  public boolean isOverdue() {
    return overdue;
  }

  void beginEviction() {
    evicting = true;
  }

  void endEviction(boolean freed) {
    evicting = false;
    overdue = !freed;
  }

  void noteReset() {
    overdue = false;
  }
}
