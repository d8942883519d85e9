package dev.lockstep.server.log.entries;

import java.io.IOException;

/**
 * Signals that log data is missing or corrupt although it had been fsynced. A crash alone cannot
 * cause this.
 */
public final class DamagedLogException extends IOException {
  private static final long serialVersionUID = 1;

  private DamagedLogException(String message) {
    super(message);
  }

  static DamagedLogException at(long segment, long position) {
    return of(segment, "is damaged at byte " + position);
  }

  static DamagedLogException of(long segment, String how) {
    return new DamagedLogException(Segment.nameOf(segment) + " " + how);
  }
}
