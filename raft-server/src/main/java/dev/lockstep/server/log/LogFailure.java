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
    /** Not all members can read the entry yet: nothing entered the log. */
    NOT_READABLE(false),
    /** The member is closed or broken: nothing entered the log. */
    STOPPED(false),
    /** A snapshot, a change of leaders or the like was tried and went wrong. */
    FAILED(false),
    /** The entry was appended here, but it is not known whether a majority will have it. */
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
