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

/**
 * A write on its way through the log, which decides about its request from now on. Its end gives
 * back what was admitted.
 */
public final class PendingWrite implements CommandProposal {
  /**
   * Whoever has proposed the write. The methods are called by the thread that applies or by the
   * log's, one of them once, and must not block.
   */
  public interface Proposer {
    /** Unlike the others, it is asked when the write is given to the log. */
    default CommitDelay delay() {
      return CommitDelay.NONE;
    }

    /**
     * The log has decided, or it is not known what it will decide.
     *
     * @return what the client is told: the answer, or another one
     */
    default ServerMessage ended(ServerMessage answer) {
      return answer;
    }

    /**
     * The write is certainly not in the log: has the request answered by this, or proposes anew.
     */
    default void notDone(Request request, Failure why) {
      request.outcome().decide(ended(why));
    }

    /**
     * The write was in the log and came back undone, with a result that is not for the client:
     * another session has the named lock that it waits for, or it takes more than every write may.
     * The proposer makes it possible again, and proposes it again under the same sequence.
     *
     * <p>This is the place for every such result. First {@code RequestOutcome.takeBack} says
     * whether the request was cancelled, timed out or lost its client meanwhile; then {@code
     * RequestOutcome.decide} answers so, truthfully: nothing was done. Else the request waits
     * again. Work for it goes between {@code RequestOutcome.run} and {@code RequestOutcome.claim},
     * after which it may be proposed as before; its limit of time goes on all the while.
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

  /** Of the thread that applies alone. */
  private long committedNanos;

  private final AtomicBoolean ended = new AtomicBoolean();

  /**
   * @param request is claimed by the proposer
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

  /** Whether it is this autocommit write of a session. */
  boolean is(SessionId session, long sequence) {
    return request.message() instanceof Execute execute
        && execute.sequence() == sequence
        && execute.session().equals(session);
  }

  /** Its request is to end, if the log gives the write back undone. */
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
      // Its client asks again, and gets the original result.
      request.outcome().decide(Failures.UNANSWERED);
      throw e;
    } finally {
      // Not before somebody else has it: who asks for the write finds it in one place or the other.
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

  /** Whether it has not ended before. */
  private boolean giveBack() {
    if (!ended.compareAndSet(false, true)) {
      return false;
    }
    admission.release(command.length);
    return true;
  }
}
