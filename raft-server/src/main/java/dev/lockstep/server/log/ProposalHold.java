package dev.lockstep.server.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A barrier that gives one thread exclusive use of the Raft log. Other threads' proposals are
 * queued, and submitted in order when {@code close} removes the barrier. The owning thread's
 * proposals bypass the queue, but must all belong to one Raft term, because another leader may have
 * written between two terms. Thread-safe.
 */
final class ProposalHold implements ReplicatedLog.Hold {
  private static final Logger LOG = LoggerFactory.getLogger(ProposalHold.class);

  /**
   * The log to which the queued proposals are submitted when the barrier is closed. It may report a
   * proposal's outcome before {@code propose} returns.
   */
  interface Target {
    void propose(long term, Proposal proposal);
  }

  private final Target target;
  private final String reason;
  private volatile Thread passes = Thread.currentThread();
  private final Deque<Held> waiting = new ArrayDeque<>();
  private boolean over;

  /**
   * The Raft term in which the barrier's owner first submitted a proposal, or -1 if it has not yet.
   * The owner may bypass the queue only in this term.
   */
  private long passedTerm = -1;

  private record Held(long term, Proposal proposal, long sinceNanos) {}

  ProposalHold(Target target, String reason) {
    this.target = target;
    this.reason = reason;
  }

  /**
   * Queues a proposal until this barrier is closed, unless the proposal may bypass the barrier.
   * Returns true if this method has queued or rejected the proposal. Returns false if the caller
   * must submit the proposal to the log.
   */
  boolean keeps(long term, Proposal proposal) {
    if (Thread.currentThread() == passes) {
      if (mayPass(term)) {
        return false;
      }
      proposal.failed(
          new LogFailure(LogFailure.Kind.NOT_LEADER, "the term has changed during " + reason));
      return true;
    }
    synchronized (this) {
      if (!over) {
        waiting.add(new Held(term, proposal, System.nanoTime()));
      }
      return !over;
    }
  }

  private synchronized boolean mayPass(long term) {
    if (passedTerm < 0) {
      passedTerm = term;
    }
    return over || term == passedTerm;
  }

  synchronized boolean isOver() {
    return over;
  }

  @Override
  public synchronized boolean isWaitedFor() {
    return waiting.stream().anyMatch(held -> !held.proposal.isBackground());
  }

  @Override
  public void letPass(Thread proposer) {
    passes = proposer;
  }

  @Override
  public void giveUpAfter(long millis) {
    List<Held> late = new ArrayList<>();
    synchronized (this) {
      long now = System.nanoTime();
      Iterator<Held> all = waiting.iterator();
      while (all.hasNext()) {
        Held held = all.next();
        if (now - held.sinceNanos >= TimeUnit.MILLISECONDS.toNanos(millis)) {
          all.remove();
          late.add(held);
        }
      }
    }
    LogFailure busy = new LogFailure(LogFailure.Kind.BUSY, "waits for " + reason);
    late.forEach(held -> fail(held, busy));
  }

  @Override
  public void close() {
    Held next = next();
    while (next != null) {
      // Submit outside the lock: the proposal's callbacks take other locks.
      submit(next);
      next = next();
    }
  }

  /**
   * Submits one queued proposal to the log. If that throws, fails the proposal instead of
   * rethrowing. Otherwise the rest of the queue would never be submitted, which would block all
   * writes.
   */
  private void submit(Held held) {
    try {
      target.propose(held.term, held.proposal);
    } catch (RuntimeException | Error e) {
      LOG.error("could not submit a queued proposal to the log", e);
      fail(held, new LogFailure(LogFailure.Kind.UNKNOWN, "the log failed: " + e));
    }
  }

  private static void fail(Held held, LogFailure failure) {
    try {
      held.proposal.failed(failure);
    } catch (RuntimeException e) {
      LOG.error("reporting the failure of a command threw an exception", e);
    }
  }

  private synchronized Held next() {
    over |= waiting.isEmpty();
    return waiting.poll();
  }
}
