package dev.lockstep.server.log.jraft.request;

import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.Proposal;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * All proposals that are not ended. The engine loses some when it is stopped, so they are kept here
 * to be failed at the end. Used by several threads.
 */
public final class PendingProposals {
  private final Set<PendingProposal> open = ConcurrentHashMap.newKeySet();
  private final AtomicInteger count = new AtomicInteger();
  private final int max;

  private final ProposalBatcher gate;

  public PendingProposals(int max, ProposalBatcher gate) {
    this.max = max;
    this.gate = gate;
  }

  /**
   * @return null if too many are open
   */
  public PendingProposal add(long term, Proposal proposal) {
    if (count.incrementAndGet() > max) {
      count.decrementAndGet();
      return null;
    }
    PendingProposal added = new PendingProposal(term, proposal, this);
    open.add(added);
    return added;
  }

  void ended(PendingProposal proposal) {
    if (open.remove(proposal)) {
      count.decrementAndGet();
      gate.ended(proposal);
    }
  }

  /** Gives the proposal to the engine, as soon as the gate lets it pass. */
  public void pass(PendingProposal proposal) {
    gate.pass(proposal);
  }

  public void sweep() {
    gate.sweep();
  }

  public int count() {
    return count.get();
  }

  public void failAll(LogFailure failure) {
    for (PendingProposal proposal : open) {
      proposal.fail(failure);
    }
  }
}
