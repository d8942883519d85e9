package dev.lockstep.server.log;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * When automatic snapshots are taken, and how fast snapshots are copied. A snapshot is due when the
 * log's growth since the last one reaches either threshold. The byte threshold is at least half the
 * size of the state, because copying 2 GiB for every 64 MiB of log would cost far more than it
 * saves.
 *
 * @param entries the threshold in log entries; 0 disables it
 * @param logBytes the threshold in bytes of log; 0 disables it
 * @param bytesPerSecond the rate limit for writing, sending and installing a snapshot
 */
public record SnapshotRules(long entries, long logBytes, long bytesPerSecond) {
  public static final long DEFAULT_ENTRIES = 0;
  public static final long DEFAULT_LOG_BYTES = 64L << 20;
  public static final long DEFAULT_BYTES_PER_SECOND = 64L << 20;

  public static final SnapshotRules DEFAULT =
      new SnapshotRules(DEFAULT_ENTRIES, DEFAULT_LOG_BYTES, DEFAULT_BYTES_PER_SECOND);

  /** The log's overhead per entry. */
  static final int ENTRY_BYTES = 128;

  /** Entries that are applied in less processor time count only by their size. */
  private static final long SLOW_MILLIS = 250;

  /** At the default rate, a snapshot then takes at most half as long as the work that it saves. */
  private static final long BYTES_PER_WORK_SECOND = DEFAULT_BYTES_PER_SECOND / 4;

  public SnapshotRules {
    if (entries < 0) {
      throw new IllegalArgumentException(
          "snapshot after " + entries + " entries; 0 or more are allowed");
    }
    if (logBytes < 0) {
      throw new IllegalArgumentException("snapshot after " + logBytes + " bytes of the log");
    }
    if (bytesPerSecond < 1) {
      throw new IllegalArgumentException("snapshots of " + bytesPerSecond + " bytes per second");
    }
  }

  public SnapshotRules withEntries(long newEntries) {
    return new SnapshotRules(newEntries, logBytes, bytesPerSecond);
  }

  public SnapshotRules withLogBytes(long newLogBytes) {
    return new SnapshotRules(entries, newLogBytes, bytesPerSecond);
  }

  public SnapshotRules withBytesPerSecond(long newBytesPerSecond) {
    return new SnapshotRules(entries, logBytes, newBytesPerSecond);
  }

  /**
   * Returns the growth of the log that a batch's processor time counts as. A migration is a tiny
   * entry, but a new member would need as long for it as for gigabytes of log.
   */
  public static long bytesOfWork(long processorNanos) {
    long millis = TimeUnit.NANOSECONDS.toMillis(processorNanos);
    return millis < SLOW_MILLIS ? 0 : millis * BYTES_PER_WORK_SECOND / 1_000;
  }

  /**
   * Whether the log has grown enough for a new snapshot.
   *
   * @param grownEntries the number of entries since the last snapshot
   * @param grownCommandBytes the total size of the commands in those entries
   * @param stateBytes supplies the size of the state; called only when needed
   */
  public boolean due(long grownEntries, long grownCommandBytes, LongSupplier stateBytes) {
    long grownBytes = grownCommandBytes + grownEntries * ENTRY_BYTES;
    return (entries > 0 && grownEntries >= entries)
        || (logBytes > 0 && grownBytes >= logBytes && grownBytes >= stateBytes.getAsLong() / 2);
  }
}
