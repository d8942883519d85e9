package dev.lockstep.server.namedlock;

import dev.lockstep.protocol.Advisory;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.LockBusy;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.server.proposal.PendingWrite;
import dev.lockstep.server.proposal.Proposals;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A request that acquires or releases a named lock. While another session holds the lock, the
 * command is proposed repeatedly under the same sequence number, without blocking a thread. A
 * cancel or timeout takes effect only between attempts; otherwise the client could get an error
 * although it has acquired the lock. Thread-safe.
 */
public final class NamedLockRequest implements PendingWrite.Proposer {
  public static final Failure TAKES_LONG =
      Failures.statement(
          SqlState.STATEMENT_TOO_COMPLEX,
          "a statement that uses a named lock must not take long: ask for the lock alone");

  private static final Failure NOT_ITS_TURN =
      Failures.statement(
          SqlState.LOCK_NOT_AVAILABLE, "another session waits for the exclusive lock");

  private final ServedDatabase database;
  private final Proposals proposals;
  private final NamedLockWaiters waits;
  private final Request request;

  /** The callback that answers the request if its command could not be appended to the log. */
  private final PendingWrite.Proposer refusals;

  /**
   * Builds the command for one attempt. The argument says whether the request should keep waiting
   * if another session holds the lock.
   */
  private final Function<Boolean, ExecuteCommand> command;

  private final ViewGuard views;

  /** What the request waits for if it asks for a shared advisory lock; otherwise null. */
  private final LockBusy sharing;

  private final long begun = System.nanoTime();

  /**
   * The name of the lock that this request waits for; null until an attempt has found the lock
   * busy.
   */
  private volatile String name;

  private boolean trying;

  /**
   * Whether a retry was requested during the current attempt to acquire the lock. If that attempt
   * fails, the next starts immediately.
   */
  private boolean again;

  /** Whether the lock timeout has expired, which makes the next attempt the last. */
  private boolean last;

  /** Whether the request is the victim of a deadlock, and fails if it finds the lock busy again. */
  private volatile boolean isVictim;

  private Future<?> deadline;

  public NamedLockRequest(
      ServedDatabase database,
      Proposals proposals,
      NamedLockWaiters waits,
      Request request,
      PendingWrite.Proposer refusals,
      ViewGuard views,
      Function<Boolean, ExecuteCommand> command) {
    this.views = views;
    this.database = database;
    this.proposals = proposals;
    this.waits = waits;
    this.request = request;
    this.refusals = refusals;
    this.command = command;
    this.sharing = sharingOf(((Execute) request.message()).calls().getFirst());
  }

  private static LockBusy sharingOf(StatementCall call) {
    Object[] values = call.parameterRows().getFirst();
    return call.sql().equals(Advisory.LOCK)
            && values.length == 2
            && values[0] instanceof String lock
            && Advisory.isShared(lock)
            && values[1] instanceof Double seconds
        ? new LockBusy(lock, (long) (seconds * 1_000))
        : null;
  }

  /**
   * Proposes an attempt to acquire the lock, or schedules one if an attempt is already in progress.
   *
   * @return false if the request has ended and needs no further attempts
   */
  public boolean tryAgain() {
    boolean waiting;
    synchronized (this) {
      if (trying) {
        again = true;
        return true;
      }
      trying = true;
      again = false;
      waiting = !last;
    }
    // Claim the exclusive right to answer, which defers any cancel or timeout until this attempt's
    // outcome is known. Otherwise the client could get an error although it has acquired the lock.
    if (!request.outcome().claim()) {
      over();
      return false;
    }
    Failure unavailable = database.unavailable();
    if (unavailable != null) {
      notDone(request, unavailable);
      return false;
    }
    if (sharing != null && waits.mustYield(Advisory.lockOf(sharing.name()), this)) {
      if (waiting && sharing.waitMillis() > 0) {
        returned(request, sharing);
        return true;
      }
      notDone(request, NOT_ITS_TURN);
      return false;
    }
    byte[] entry;
    try {
      entry =
          command
              .apply(waiting)
              .withTriggerDigest(views.digestUnder(database.replica().access().schema()))
              .encode();
    } catch (ProtocolException e) {
      notDone(request, Failures.entryTooLarge(e.getMessage()));
      return false;
    }
    return proposals.propose(request, entry, this);
  }

  SessionId session() {
    return ((Execute) request.message()).session();
  }

  /** Whether the request waits for the shared mode of a lock. */
  boolean isShared() {
    String awaited = name;
    return awaited != null && Advisory.isShared(awaited);
  }

  /** A request that is cancelled as it enters a queue stays there until its turn. */
  boolean isUnanswered() {
    return request.given() == null;
  }

  /** Makes a last attempt for a request that has left its queue as the victim of a deadlock. */
  void deadlocked() {
    isVictim = true;
    tryAgain();
  }

  @Override
  public ServerMessage ended(ServerMessage answer) {
    over();
    return answer;
  }

  @Override
  public void notDone(Request refused, Failure why) {
    over();
    refusals.notDone(refused, why);
  }

  /**
   * Called when an attempt's log entry was applied but had no effect. If the reason is that another
   * session holds the lock, queues the request for a retry. Otherwise a view or trigger has
   * changed.
   */
  @Override
  public void returned(Request tried, CommandResult why) {
    Failure refusal =
        why instanceof LockBusy taken ? refusalOfWait(taken) : refusalOfUnappliedAttempt();
    if (refusal != null) {
      notDone(tried, refusal);
      return;
    }
    Failure ended = request.outcome().takeBack(this::end);
    if (ended != null) {
      end(ended);
      return;
    }
    if (!(why instanceof LockBusy busy)) {
      synchronized (this) {
        trying = false;
      }
      tryAgain();
      return;
    }
    boolean first;
    boolean next;
    synchronized (this) {
      first = name == null;
      name = busy.name();
      trying = false;
      next = again || last;
    }
    if (first) {
      String lock = Advisory.lockOf(busy.name());
      waits.add(lock, this);
      endAfter(busy.waitMillis());
      if (lock.startsWith(Advisory.PREFIX)) {
        waits.watchForDeadlock(lock, this);
      }
    }
    if (next) {
      tryAgain();
    }
  }

  /** Returns null if the request may go on waiting. */
  private Failure refusalOfWait(LockBusy busy) {
    return isVictim
        ? Failures.statement(
            SqlState.DEADLOCK_DETECTED,
            "deadlock detected: the holder of the lock "
                + busy.name()
                + " waits for this session, directly or through others")
        : null;
  }

  /**
   * Returns why the request must fail, or null if only an unrelated view or trigger has changed.
   */
  private Failure refusalOfUnappliedAttempt() {
    SchemaStamp schema = database.replica().access().schema();
    if (views.digestUnder(schema) == 0) {
      return TAKES_LONG;
    }
    return views.mayReadView(schema) ? ViewGuard.SCHEMA_CHANGED : null;
  }

  private void endAfter(long waitMillis) {
    long left = waitMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
    try {
      Future<?> timer =
          database.timer().schedule(this::lastTry, Math.max(0, left), TimeUnit.MILLISECONDS);
      synchronized (this) {
        deadline = timer;
      }
    } catch (RejectedExecutionException stopped) {
      // The timer rejects tasks because the node has stopped. The client is disconnected, so no
      // timeout is needed.
    }
  }

  private void lastTry() {
    synchronized (this) {
      last = true;
    }
    tryAgain();
  }

  private void end(Failure why) {
    over();
    request.outcome().decide(why);
  }

  /**
   * Cleans up when the request ends: cancels its timeout, and removes it from the lock's queue of
   * waiters.
   */
  private void over() {
    String waitedFor;
    synchronized (this) {
      waitedFor = name;
      if (deadline != null) {
        deadline.cancel(false);
      }
    }
    if (waitedFor != null) {
      waits.remove(Advisory.lockOf(waitedFor), this);
    }
  }
}
