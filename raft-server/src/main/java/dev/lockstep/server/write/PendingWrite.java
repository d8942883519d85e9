package dev.lockstep.server.write;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.LockBusy;
import dev.lockstep.server.command.CommandResult.OverBudget;
import dev.lockstep.server.log.CommitDelay;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.Request;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** A proposed write. Its completion answers the request and releases its {@link Admission}. */
public final class PendingWrite implements CommandProposal {
  /**
   * The callbacks of a write's proposer. One of the completion methods is called, once, on the
   * apply thread or a log thread, and must not block.
   */
  public interface Proposer {
    /** Returns the group commit delay. Called when the write is proposed. */
    default CommitDelay delay() {
      return CommitDelay.NONE;
    }

    /**
     * Called when the write is applied or its outcome is unknown.
     *
     * @return the answer to send to the client
     */
    default ServerMessage ended(ServerMessage answer) {
      return answer;
    }

    /** Called when the write did not enter the log. Must answer the request or propose again. */
    default void notDone(Request request, Failure why) {
      request.outcome().decide(ended(why));
    }

    /**
     * Called when the write went through the log without effect, because its named lock was busy or
     * it exceeded its budget. The proposer may retry under the same sequence number.
     *
     * <p>First call {@code RequestOutcome.takeBack}. If the request was aborted meanwhile, answer
     * with {@code RequestOutcome.decide}. Otherwise do any work between {@code RequestOutcome.run}
     * and {@code RequestOutcome.claim}, and propose again. The request's timeout keeps running.
     */
    default void returned(Request request, CommandResult why) {
      throw new IllegalStateException("a command that does not wait came back with " + why);
    }
  }

  private final Request request;
  private final byte[] command;
  private final Admission admission;
  private final Supplier<Topology> topology;
  private final Proposer proposer;
  private final DiskFullGuard room;
  private final Measurements measurements;
  private final long proposedNanos = System.nanoTime();

  /** When the entry was committed. Confined to the apply thread. */
  private long committedNanos;

  private final AtomicBoolean ended = new AtomicBoolean();

  /**
   * @param request the client's request, which the proposer has already claimed the right to answer
   */
  PendingWrite(
      Request request,
      byte[] command,
      Admission admission,
      Supplier<Topology> topology,
      DiskFullGuard room,
      Proposer proposer,
      Measurements measurements) {
    this.request = request;
    this.command = command;
    this.admission = admission;
    this.topology = topology;
    this.room = room;
    this.proposer = proposer;
    this.measurements = measurements;
  }

  /** Whether this is the autocommit write with the given session and sequence number. */
  boolean is(SessionId session, long sequence) {
    return request.message() instanceof Execute execute
        && execute.sequence() == sequence
        && execute.session().equals(session);
  }

  /** Aborts the request. Takes effect only if the log returns the write unapplied. */
  void end(Failure why) {
    request.outcome().end(why);
  }

  @Override
  public byte[] command() {
    return command;
  }

  @Override
  public CommitDelay delay() {
    return proposer.delay();
  }

  @Override
  public void committed(long nanoTime) {
    committedNanos = nanoTime;
  }

  @Override
  public void applied(long index, CommandResult result) {
    measurements.written(committedNanos - proposedNanos, System.nanoTime() - committedNanos);
    request.begun(proposedNanos);
    request.committed(committedNanos);
    if (!giveBack()) {
      return;
    }
    try {
      if (result instanceof LockBusy || result instanceof OverBudget) {
        proposer.returned(request, result);
      } else {
        request.outcome().decide(proposer.ended(Failures.answer(index, result)));
      }
    } catch (OutOfMemoryError e) {
      // This failure makes the client retry, and the retry gets the write's stored result.
      request.outcome().decide(Failures.UNANSWERED);
      throw e;
    } finally {
      // Unregister the write last, after the proposer may have requeued it, so that a client's
      // retry always sees that it is pending.
      room.ended(this);
    }
  }

  @Override
  public void failed(LogFailure failure) {
    if (!giveBack()) {
      return;
    }
    room.ended(this);
    Failure why = Failures.of(failure, topology.get());
    if (failure.kind().outcomeUnknown()) {
      request.outcome().decide(proposer.ended(why));
    } else {
      Failure regret = request.outcome().regret();
      proposer.notDone(request, regret == null ? why : regret);
    }
  }

  /** Releases the write's admission. Returns false if the write has already completed. */
  private boolean giveBack() {
    if (!ended.compareAndSet(false, true)) {
      return false;
    }
    admission.release(command.length);
    return true;
  }
}
