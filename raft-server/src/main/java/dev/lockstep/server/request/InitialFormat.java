package dev.lockstep.server.request;

/**
 * Upgrades the format version of a new database before its first client is served. Every database
 * begins in format 1, which lacks some features. Upgrading later could abort clients' open
 * transactions.
 */
public interface InitialFormat {
  /** Whether the leader should call {@link #raise} before it serves a client. Does not block. */
  boolean isPending();

  /**
   * Upgrades the database to the highest format version that all cluster members support. Gives up
   * if a member does not respond.
   */
  void raise();
}
