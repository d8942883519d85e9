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
   * A snapshot is complete.
   *
   * @param size of the database's file in it
   * @param nanos that it took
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

  /** Counts since the replica was opened; size and time of the last complete one. */
  public synchronized void describe(Map<String, String> values) {
    values.put("snapshot.failure", failure().orElse(""));
    values.put("snapshot.taken", String.valueOf(taken));
    values.put("snapshot.failed", String.valueOf(failed));
    values.put("snapshot.bytes", String.valueOf(bytes));
    values.put("snapshot.millis", String.valueOf(millis));
  }
}
