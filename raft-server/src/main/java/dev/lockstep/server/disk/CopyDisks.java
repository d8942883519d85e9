package dev.lockstep.server.disk;

import java.util.Map;

/** The watches of the disks that hold a copy's log and its state. Mostly both are the same. */
public final class CopyDisks implements AutoCloseable {
  /** The status value that says why a disk counts as failed; empty if they work. */
  public static final String FAILURE = "disk.failure";

  /** The status value with the larger {@link DiskWatch#syncMillis} of the two disks. */
  public static final String SYNC_MILLIS = "disk.syncMillis";

  private final DiskWatch log;
  private final DiskWatch state;
  private final Runnable release;

  CopyDisks(DiskWatch log, DiskWatch state, Runnable release) {
    this.log = log;
    this.state = state;
    this.release = release;
  }

  /** Returns the disks of a copy that has a single disk, which nobody probes. */
  public static CopyDisks of(DiskWatch only) {
    return new CopyDisks(only, only, () -> {});
  }

  public DiskWatch log() {
    return log;
  }

  /** Says why one of the disks counts as failed; empty if both work. */
  public String failure() {
    String ofLog = log.failure();
    return ofLog.isEmpty() ? state.failure() : ofLog;
  }

  public boolean isHung() {
    return log.isHung() || state.isHung();
  }

  public boolean takesWrites() {
    return log.takesWrites() && state.takesWrites();
  }

  public void describe(Map<String, String> values) {
    values.put(FAILURE, failure());
    values.put(SYNC_MILLIS, String.valueOf(Math.max(log.syncMillis(), state.syncMillis())));
  }

  /** Ends the probes that only this copy needs. */
  @Override
  public void close() {
    release.run();
  }
}
