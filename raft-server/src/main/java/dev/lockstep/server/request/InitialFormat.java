package dev.lockstep.server.request;

/**
 * Raises the format of a new database before its first client is served. Every database begins in
 * format 1, which lacks features, and a later raise can abort the transactions that are open then.
 */
public interface InitialFormat {
  /** Whether the leader should call {@link #raise} before it serves a client. Does not block. */
  boolean isPending();

  /** Raises the format as far as all members allow. Gives up if a member does not respond. */
  void raise();
}
