package dev.lockstep.server.log.jraft.request;

import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.Proposal;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Tracks pending proposals so that closing can fail any that SOFAJRaft drops. Thread-safe. */
public final class PendingProposals {
  private final Set<PendingProposal> open = ConcurrentHashMap.newKeySet();
  private final AtomicInteger count = new AtomicInteger();
  private final int max;

  private final ProposalBatcher gate;

  public PendingProposals(int max, ProposalBatcher gate) {
    this.max = max;
    this.gate = gate;
  }

  /** Starts tracking a proposal. Returns null if too many proposals are pending. */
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

  /** Submits the proposal to SOFAJRaft through the batcher. */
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
