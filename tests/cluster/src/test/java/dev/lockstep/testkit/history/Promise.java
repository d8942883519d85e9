package dev.lockstep.testkit.history;

import dev.lockstep.protocol.Isolation;

/** What a client's URL promises about its transactions. The strictest promise comes first. */
public enum Promise {
  /** The whole transaction is strictly serializable. */
  SERIALIZABLE(Isolation.SERIALIZABLE),
  /** READ COMMITTED with certified queries: strictly serializable from the first write or lock. */
  SERIALIZABLE_FROM_FIRST_WRITE(Isolation.READ_COMMITTED),
  /** What PostgreSQL guarantees at that level: each query sees a committed state of its own. */
  READ_COMMITTED(Isolation.READ_COMMITTED);

  private final Isolation isolation;

  Promise(Isolation isolation) {
    this.isolation = isolation;
  }

  public Isolation isolation() {
    return isolation;
  }

  /** Whether a query must show the state at which its transaction commits. */
  boolean certifiesQuery(boolean hasWritten) {
    return this == SERIALIZABLE || (this == SERIALIZABLE_FROM_FIRST_WRITE && hasWritten);
  }
}
