package dev.lockstep.server.log;

/** A state machine wants no snapshot at this moment. Nothing has failed. */
public final class SnapshotDeclinedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public SnapshotDeclinedException(String reason) {
    super(reason);
  }
}
