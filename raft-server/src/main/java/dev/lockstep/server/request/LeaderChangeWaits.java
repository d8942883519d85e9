package dev.lockstep.server.request;

import dev.lockstep.server.transaction.TransactionRegistry;
import java.util.concurrent.CompletableFuture;

/** Holds requests back around a change of the leader, for a few seconds at most. */
public final class LeaderChangeWaits {
  private static final long POLL_MILLIS = 20;

  private LeaderChangeWaits() {}

  /**
   * Blocks a request that may lock rows while those of the previous leader's transactions are
   * unlocked. One that begins a transaction also waits for a planned change to end.
   */
  public static void await(ServedDatabase database, Request request, boolean beginsTransaction)
      throws RefusedException {
    TransactionRegistry transactions = database.transactions();
    while (transactions.returningHolders().areAwaited()
        || (beginsTransaction && transactions.handover().isUnderWay())) {
      RefusedException.throwIfAny(database.unavailable());
      database.requireLeader();
      request.await(new CompletableFuture<>(), POLL_MILLIS);
      request.check();
    }
  }
}
