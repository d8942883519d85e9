package dev.lockstep.server.proposal;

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

/**
 * A write that was proposed to the log and awaits its outcome. On completion it answers the
 * client's request, and stops counting toward the {@link Admission} limits.
 */
public final class PendingWrite implements CommandProposal {
  /**
   * Tells the code that proposed a write what became of it. For each proposal, one of {@code
   * ended}, {@code notDone} and {@code returned} is called, once. The call is made on the apply
   * thread or a thread of the Raft log, and must not block.
   */
  public interface Proposer {
    /**
     * Returns how the log may delay this write in order to commit it together with others. Called
     * when the write is proposed.
     */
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
     * Called when the write's log entry was applied but changed nothing, because a named lock was
     * busy or the write exceeded its limit on SQLite operations. The write may be proposed again
     * with the same sequence number. The request's timeout keeps running.
     *
     * <p>An implementation must first call {@code RequestOutcome.takeBack}, which lets cancels and
     * timeouts take effect again. If that call returns a failure, the request was aborted: answer
     * it with {@code RequestOutcome.decide}. Otherwise, call {@code RequestOutcome.run} before
     * doing more work, and {@code RequestOutcome.claim} before proposing the write again.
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
   * Creates a write that is about to be proposed to the log.
   *
   * @param request the client's request; the caller must have claimed the exclusive right to answer
   *     it
   */
  public PendingWrite(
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
  public boolean is(SessionId session, long sequence) {
    return request.message() instanceof Execute execute
        && execute.sequence() == sequence
        && execute.session().equals(session);
  }

  /**
   * Requests an abort of this write. A log entry cannot be withdrawn, so the abort takes effect
   * only if the write ends up not being executed, for example because a named lock is busy.
   */
  public void end(Failure why) {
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
      // There was no memory to build the answer. Report an unknown outcome, which makes the client
      // retry and get the write's stored result.
      request.outcome().decide(Failures.UNANSWERED);
      throw e;
    } finally {
      // Keep the write registered as pending until the proposer's callback has returned, because
      // the callback may queue another attempt. If a client's retry arrived in a gap between the
      // two, it could be told that the write failed, although the write is applied later.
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

  /**
   * Marks the write as completed, so that it no longer counts toward the limits on pending writes.
   * Returns false if it was already completed.
   */
  private boolean giveBack() {
    if (!ended.compareAndSet(false, true)) {
      return false;
    }
    admission.release(command.length);
    return true;
  }
}
