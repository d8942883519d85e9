package dev.lockstep.server.state.snapshot;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Statistics about the snapshots that this replica has taken. Thread-safe. */
public final class SnapshotStatus {
  private String failure;
  private long taken;
  private long failed;
  private long bytes;
  private long millis;

  /**
   * Records a completed snapshot.
   *
   * @param size the size of the snapshot's database file
   * @param nanos the time taken to write the snapshot
   */
  synchronized void taken(long size, long nanos) {
    failure = null;
    taken++;
    bytes = size;
    millis = TimeUnit.NANOSECONDS.toMillis(nanos);
  }

  public synchronized void failed(Exception reason) {
    failure = reason.getMessage() == null ? reason.toString() : reason.getMessage();
    failed++;
  }

  /** Returns why the latest snapshot failed, or empty if it succeeded. */
  public synchronized Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  /**
   * Adds status values: the snapshot counts since the replica was opened, and the size and duration
   * of the last completed snapshot.
   */
  public synchronized void describe(Map<String, String> values) {
    values.put("snapshot.failure", failure().orElse(""));
    values.put("snapshot.taken", String.valueOf(taken));
    values.put("snapshot.failed", String.valueOf(failed));
    values.put("snapshot.bytes", String.valueOf(bytes));
    values.put("snapshot.millis", String.valueOf(millis));
  }
}
