package dev.lockstep.server.step;

import dev.lockstep.protocol.Fingerprint;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.log.CommitDelay;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.transaction.DrawnKeys;
import dev.lockstep.server.transaction.Intent;
import dev.lockstep.server.transaction.ProvisionalTransaction;
import dev.lockstep.server.transaction.TransactionLostException;
import dev.lockstep.server.transaction.TransactionStart;
import java.util.concurrent.CompletableFuture;

/**
 * A transaction of one connection that may write, before its commit. Safe for use by several
 * threads.
 */
final class OpenTransaction {
  /** In a fingerprint, above a key that the leader has drawn. */
  private static final long HAS_KEY = 0x4B4559;

  private final long number;
  private final TransactionStart start;
  private final ProvisionalTransaction provisional;
  private final LargeResults results;
  private boolean over;
  private boolean committing;
  private boolean rollbackWanted;

  /** What its requests have waited for a thread and for their turns; they come one by one. */
  private long queuedNanos;

  OpenTransaction(
      long number,
      TransactionStart start,
      ProvisionalTransaction provisional,
      LargeResults results) {
    this.number = number;
    this.start = start;
    this.provisional = provisional;
    this.results = results;
  }

  long number() {
    return number;
  }

  ProvisionalTransaction provisional() {
    return provisional;
  }

  LargeResults results() {
    return results;
  }

  /** The time of all its steps. */
  long clockMillis() {
    return start.clockMillis();
  }

  /**
   * What the client keeps of a step. A key that was drawn for it takes the place of half the
   * digest: so any driver brings it to the next leader.
   *
   * @param firstKey 0 if none was drawn
   */
  Receipt receipt(Digest seen, long firstKey) {
    long low = firstKey == 0 ? seen.low() : HAS_KEY << DrawnKeys.KEY_BITS | firstKey;
    return new Receipt(start.clockMillis(), start.seed(), new Fingerprint(seen.high(), low));
  }

  /** The key in a receipt, or 0. */
  static long firstKeyOf(Fingerprint seen) {
    long key = seen.low() ^ (HAS_KEY << DrawnKeys.KEY_BITS);
    return key >>> DrawnKeys.KEY_BITS == 0 ? key : 0;
  }

  /**
   * A request begins: waits until it may be worked on. To be followed by {@link #requestEnded} in
   * any case.
   */
  void awaitTurn(Request request, Intent intent) throws RefusedException, TransactionLostException {
    for (Intent next = intent; next != null; next = provisional.lookUpKeys(next)) {
      CompletableFuture<TransactionLostException> turn = new CompletableFuture<>();
      provisional.whenTurn(next, turn::complete);
      TransactionLostException lost = request.await(turn);
      if (lost != null) {
        throw lost;
      }
    }
    queuedNanos += System.nanoTime() - request.arrivedNanos();
  }

  /** How long its commit may wait for those of others. */
  CommitDelay commitDelay() {
    return CommitDelay.after(queuedNanos, provisional.siblings());
  }

  /** The request is over, whatever came of it. */
  void requestEnded() {
    provisional.requestEnded();
  }

  /** Whether nothing more can be done in it. */
  synchronized boolean over() {
    return over;
  }

  /** It is lost or at its end; nothing is to be given back any more. */
  synchronized void ended() {
    over = true;
  }

  /** From here on the commit decides about the transaction, not the loss of its connection. */
  synchronized boolean beginCommit() {
    if (over) {
      return false;
    }
    committing = true;
    return true;
  }

  /** If the commit came to nothing, the transaction goes on, unless its connection is gone. */
  void endCommit() {
    boolean unwanted;
    synchronized (this) {
      committing = false;
      unwanted = rollbackWanted;
    }
    if (unwanted) {
      rollback();
    } else if (over()) {
      results.closeUnclaimed();
    }
  }

  /** Rolls back also what is being committed, as long as the log does not have it. */
  void abort() {
    ended();
    provisional.rollback();
  }

  /** Gives the transaction up, unless it is over or being committed. */
  void rollback() {
    results.closeUnclaimed();
    synchronized (this) {
      rollbackWanted = true;
      if (over || committing) {
        return;
      }
      over = true;
    }
    provisional.rollback();
  }
}
