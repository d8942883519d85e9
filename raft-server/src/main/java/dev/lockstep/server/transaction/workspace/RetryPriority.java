package dev.lockstep.server.transaction.workspace;

import dev.lockstep.server.policy.Profile;
import dev.lockstep.server.policy.TransactionPolicy;
import dev.lockstep.server.transaction.locking.TransactionLocks;
import dev.lockstep.server.transaction.state.TransactionState;

/**
 * Keeps a transaction that writes after slow queries from starving. Nothing protects the rows of
 * slow queries on a snapshot, so beside steady writes every attempt could get 40001. The retry
 * therefore runs on the write connection and holds the log from its first statement.
 *
 * <p>The retry is the connection's next transaction, if it begins soon and with the same SQL.
 * Confined to the threads that run the connection's requests.
 */
public final class RetryPriority {
  private final TransactionPolicy policy;
  private final TransactionState state;
  private final TransactionLocks locks;
  private final SnapshotWorkspace snapshot;
  private final LongWork longWork;
  private boolean triedToWrite;

  /** The profile of the previous transaction if that one starved, otherwise null. */
  private Profile starved;

  /** The processor time of the starved transaction's queries. */
  private long starvedNanos;

  public RetryPriority(
      TransactionPolicy policy,
      TransactionState state,
      TransactionLocks locks,
      SnapshotWorkspace snapshot,
      LongWork longWork) {
    this.policy = policy;
    this.state = state;
    this.locks = locks;
    this.snapshot = snapshot;
    this.longWork = longWork;
  }

  /** Learns how the connection's previous transaction ended. Call before the first statement. */
  public void follow(RetryPriority previous) {
    long nanos = previous.isRetry() ? previous.starvedNanos : previous.snapshot.queryNanos();
    long elapsedNanos = state.beganNanos() - previous.state.beganNanos();
    if (previous.triedToWrite
        && previous.locks.hadConflict()
        && policy.prioritizesRetry(nanos, elapsedNanos, previous.longWork.budget().millis())) {
      starved = previous.locks.profile();
      starvedNanos = nanos;
    }
  }

  public void noteWrite() {
    triedToWrite = true;
  }

  /** Gives the transaction priority if it is such a retry, and returns whether it is. */
  public boolean claim() {
    if (isRetry()) {
      longWork.prioritize(starvedNanos);
    }
    return isRetry();
  }

  private boolean isRetry() {
    return starved != null && starved == locks.profile();
  }
}
