package dev.lockstep.server.proposal;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.metrics.Measurements;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;

/** Checks the limits for client writes, and proposes them to the log. Thread-safe. */
public final class Proposals {
  private final ServedDatabase database;
  private final Admission admission;
  private final DiskFullGuard room;
  private final Measurements measurements;

  public Proposals(
      ServedDatabase database, Admission admission, DiskFullGuard room, Measurements measurements) {
    this.database = database;
    this.admission = admission;
    this.room = room;
    this.measurements = measurements;
  }

  /** Returns the number of pending writes. */
  public int count() {
    return admission.count();
  }

  /**
   * Proposes a write to the log in this leader's current term.
   *
   * @param request the client's request; the caller must have claimed the exclusive right to answer
   *     it. It is answered when the entry completes, or by {@code proposer} if the write does not
   *     enter the log
   * @return whether the write was passed to the log
   */
  public boolean propose(Request request, Command command, PendingWrite.Proposer proposer) {
    byte[] entry;
    try {
      entry = command.encode();
    } catch (ProtocolException e) {
      proposer.notDone(request, Failures.entryTooLarge(e.getMessage()));
      return false;
    } catch (OutOfMemoryError e) {
      proposer.notDone(request, Failures.NO_MEMORY);
      return false;
    }
    return propose(request, entry, proposer);
  }

  /** Like {@link #propose(Request, Command, PendingWrite.Proposer)}, for an encoded command. */
  public boolean propose(Request request, byte[] entry, PendingWrite.Proposer proposer) {
    byte[] marked;
    try {
      marked = database.replica().confirmations().mark(entry);
    } catch (OutOfMemoryError e) {
      proposer.notDone(request, Failures.NO_MEMORY);
      return false;
    }
    return propose(request, marked, proposer, room.refusal());
  }

  /**
   * Proposes a command that decides for good whether an earlier write was applied, for a client
   * that got no response to it. This is allowed even when the disk is full, because the entry is
   * tiny and the client has no other way to learn the outcome.
   */
  public boolean proposeDecision(Request request, Command command, PendingWrite.Proposer proposer) {
    return propose(request, command.encode(), proposer, null);
  }

  private boolean propose(
      Request request, byte[] entry, PendingWrite.Proposer proposer, Failure full) {
    LogStatus status = database.log().status();
    int bytesMax = database.limits().writeBytesMax();
    Failure refusal = null;
    if (entry.length > bytesMax) {
      refusal =
          Failures.entryTooLarge(
              "its entry in the log has "
                  + entry.length
                  + " bytes, and "
                  + bytesMax
                  + " are allowed; write less in one batch or transaction");
    } else if (!status.leads()) {
      refusal = Failures.notLeader(database.topology());
    } else if (full != null) {
      refusal = full;
    } else if (!admission.tryAcquire(entry.length)) {
      refusal = Failures.busy("too many writes wait at the moment");
    }
    if (refusal != null) {
      proposer.notDone(request, refusal);
      return false;
    }
    PendingWrite write = null;
    try {
      write =
          new PendingWrite(
              request, entry, admission, database::topology, room, proposer, measurements);
      room.add(write);
    } catch (OutOfMemoryError e) {
      admission.release(entry.length);
      if (write != null) {
        room.ended(write);
      }
      proposer.notDone(request, Failures.NO_MEMORY);
      return false;
    }
    database.log().propose(status.term(), write);
    return true;
  }
}
