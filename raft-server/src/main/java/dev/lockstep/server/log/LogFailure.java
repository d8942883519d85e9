package dev.lockstep.server.log;

/**
 * The reason why a log operation failed.
 *
 * @param message a human-readable description
 */
public record LogFailure(Kind kind, String message) {
  /** The kind of failure, which tells the caller whether the command may have entered the log. */
  public enum Kind {
    /**
     * This member is no longer the leader of the requested Raft term. Nothing was appended to the
     * log.
     */
    NOT_LEADER(false),
    /** Too many requests are pending: nothing entered the log. */
    BUSY(false),
    /**
     * The entry uses a log format that not all members support yet. Nothing was appended to the
     * log.
     */
    NOT_READABLE(false),
    /** This member's log is closed or has failed. Nothing was appended to the log. */
    STOPPED(false),
    /**
     * An operation such as taking a snapshot or transferring leadership was attempted and failed.
     */
    FAILED(false),
    /**
     * The entry was appended to this member's log, but may or may not reach a majority and be
     * committed.
     */
    UNKNOWN(true);

    private final boolean outcomeUnknown;

    Kind(boolean outcomeUnknown) {
      this.outcomeUnknown = outcomeUnknown;
    }

    /** Whether the command may still be applied, now or later, by the members. */
    public boolean outcomeUnknown() {
      return outcomeUnknown;
    }
  }
}
