package dev.lockstep.server.backup;

import java.io.IOException;

/**
 * Signals that a range of log entries is missing from the backup archive, because the archive's
 * disk was full or unavailable when they were due to be written.
 */
final class MissingEntriesException extends IOException {
  private static final long serialVersionUID = 1L;

  private final long lastMissing;

  /**
   * Creates the exception for a gap in the archived log entries.
   *
   * @param how how the gap was detected, for the error message
   * @param last the log index of the last entry before the gap
   * @param lastMissing the log index of the last entry known to be missing
   */
  MissingEntriesException(String how, long last, long lastMissing) {
    super(
        "the archive has no entries after index "
            + last
            + " up to "
            + lastMissing
            + " ("
            + how
            + "): restore index "
            + last
            + " or an earlier one, or start from a base backup after the gap");
    this.lastMissing = lastMissing;
  }

  long lastMissing() {
    return lastMissing;
  }
}
