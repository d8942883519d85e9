package dev.lockstep.server.request;

/**
 * Upgrades a new database to the newest log format that all members support. Every database is
 * created in format 1, which lacks some features. The upgrade happens before the first client is
 * served, because it could abort open transactions.
 */
public interface InitialFormat {
  /**
   * Whether the new database still awaits the upgrade of its format version. If so, the leader
   * should call {@link #raise} before it serves a client. Does not block.
   */
  boolean isPending();

  /**
   * Upgrades the database to the highest format version that all cluster members support. Gives up
   * if a member does not respond.
   */
  void raise();
}
