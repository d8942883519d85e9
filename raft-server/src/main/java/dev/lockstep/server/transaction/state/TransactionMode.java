package dev.lockstep.server.transaction.state;

/** The concurrency control of a transaction. */
public enum TransactionMode {
  /** The transaction takes locks and waits for conflicting ones. */
  QUEUED,
  /** The transaction does not wait for locks. For applications that retry on conflict. */
  OPTIMISTIC
}
