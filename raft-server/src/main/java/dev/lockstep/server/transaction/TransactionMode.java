package dev.lockstep.server.transaction;

/** How a transaction stands to others that run at the same time. */
public enum TransactionMode {
  /** It takes locks, and waits for those of others. */
  QUEUED,
  /** It waits for no lock: for applications that run a transaction again when it is lost. */
  OPTIMISTIC
}
