package dev.lockstep.server.log.jraft.request;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import dev.lockstep.server.log.CommitDelay;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.Proposal;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A proposal in progress. It completes once, when the state machine takes it, SOFAJRaft rejects it,
 * or the log is closed. Thread-safe.
 */
public final class PendingProposal implements Closure {
  private static final Logger LOG = LoggerFactory.getLogger(PendingProposal.class);

  /** The proposal's state in the {@link ProposalBatcher}. */
  enum Place {
    NEW,
    WAITS,
    UNDER_WAY,
    ENDED
  }

  public final long term;
  public final byte[] command;
  final CommitDelay delay;

  /** How far this proposal has progressed. Guarded by the lock of the {@link ProposalBatcher}. */
  Place place = Place.NEW;

  private final AtomicReference<Proposal> proposal;
  private final PendingProposals owner;

  PendingProposal(long term, Proposal proposal, PendingProposals owner) {
    this.term = term;
    this.command = proposal.command();
    this.proposal = new AtomicReference<>(proposal);
    this.delay = proposal.delay();
    this.owner = owner;
  }

  /**
   * Removes and returns the proposal, which the caller must then complete.
   *
   * @return null if the proposal has already been taken or failed
   */
  public Proposal take() {
    Proposal taken = proposal.getAndSet(null);
    if (taken != null) {
      owner.ended(this);
    }
    return taken;
  }

  public void fail(LogFailure failure) {
    Proposal failed = take();
    if (failed == null) {
      return;
    }
    try {
      failed.failed(failure);
    } catch (RuntimeException e) {
      LOG.error("reporting a failed proposal threw an exception: {}", failure, e);
    }
  }

  /** Called by SOFAJRaft on failure. On success the entry goes to the state machine instead. */
  @Override
  public void run(Status status) {
    fail(EngineFailures.ofProposal(status));
  }
}
