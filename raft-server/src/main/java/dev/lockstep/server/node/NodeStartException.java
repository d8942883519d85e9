package dev.lockstep.server.node;

/**
 * Signals that a node could not start. Carries a one-line message for the user, and a {@link
 * Reason} for calling code.
 */
public final class NodeStartException extends Exception {
  private static final long serialVersionUID = 1L;

  /** What kept the node from starting. */
  public enum Reason {
    /** The data directory belongs to another cluster, node or database, or to a newer format. */
    FOREIGN_DATA_DIRECTORY,
    /**
     * The stored database, or the cluster to join, uses a format that only newer Lockstep versions
     * can read.
     */
    NEWER_FORMAT,
    /** Another process uses the data directory. */
    DATA_DIRECTORY_IN_USE,
    /** A port is in use, or the bind address does not belong to this machine. */
    ADDRESS_NOT_AVAILABLE,
    /** The node was removed from its cluster. */
    REMOVED,
    /** Any other failure, for example of the disk, the database or SOFAJRaft. */
    FAILED
  }

  private final Reason reason;

  public NodeStartException(Reason reason, String message) {
    this(reason, message, null);
  }

  public NodeStartException(Reason reason, String message, Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
