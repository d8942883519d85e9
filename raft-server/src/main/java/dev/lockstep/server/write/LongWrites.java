package dev.lockstep.server.write;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.OverBudget;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.crash.Run;
import dev.lockstep.server.log.RepeatedTask;
import dev.lockstep.server.proposal.PendingWrite;
import dev.lockstep.server.proposal.Proposals;
import dev.lockstep.server.proposal.WriteBarrier;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.QueryMemoryGuard;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.server.transaction.autocommit.WriteTrial;
import dev.lockstep.server.transaction.state.BlockingBudget;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles autocommit writes that are slow or may never finish. Applying a log entry cannot be
 * cancelled, so the leader first runs each such write as a cancellable trial, on a single
 * background thread, and proposes it only if the trial succeeds. Other writes wait meanwhile, so
 * that the write is applied to the same data as in the trial. Reads continue. Thread-safe.
 */
final class LongWrites {
  private static final Logger LOG = LoggerFactory.getLogger(LongWrites.class);

  private static final long POLL_MILLIS = 100;
  private static final long THREAD_IDLE_SECONDS = 10;

  /** The longest pause after a long write, during which other writes go first. */
  private static final long REST_MILLIS_MAX = 10_000;

  /**
   * The duration up to which the leader's trial run of a write counts as short. After a longer run,
   * the leader logs a message, and waits for the followers to catch up before it starts the next
   * long write.
   */
  private static final long SHORT_MILLIS = 100;

  /** The database size above which CREATE INDEX counts as a long write. */
  private static final long LARGE_BYTES = 16L << 20;

  private static final int TRIALS_MAX = 5;

  private final ServedDatabase database;
  private final Proposals proposals;

  private final KeyFloors floors;
  private final Followers followers;
  private final ThreadPoolExecutor thread;
  private final Overruns overruns = new Overruns();
  private final Set<LongWrite> open = ConcurrentHashMap.newKeySet();

  /**
   * The time until which the next long write yields to other pending writes. Confined to the thread
   * that runs long writes.
   */
  private long restsUntilNanos = System.nanoTime();

  /**
   * Whether followers may still be applying the last long write. Confined to the long-write thread.
   */
  private boolean followersLag;

  LongWrites(ServedDatabase database, Proposals proposals, KeyFloors floors, Followers followers) {
    this.database = database;
    this.proposals = proposals;

    this.floors = floors;
    this.followers = followers;
    this.thread =
        new ThreadPoolExecutor(
            1,
            1,
            THREAD_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            DaemonThreads.factory("lockstep-long-write"));
    thread.allowCoreThreadTimeOut(true);
  }

  /**
   * Returns the callbacks that handle the outcome of a write that is expected to be fast, and is
   * therefore proposed without a trial run. If the write turns out to exceed its limit of SQLite
   * operations, the callbacks queue it for a trial run on the leader after all.
   *
   * @param refusals answers the request if the write is not applied
   * @param release runs when the proposal has ended in any way
   */
  PendingWrite.Proposer proposerOf(
      ExecuteCommand command, Plan plan, PendingWrite.Proposer refusals, Runnable release) {
    return new LongWrite(command, refusals, 0, plan, release);
  }

  /**
   * Whether a write is treated as long from the start, without first measuring how long it runs.
   * That is the case if it is recursive and so may never finish, if it may ignore interrupts, or if
   * it builds an index in a large database.
   */
  boolean comesFirst(Plan plan, ExecuteCommand command) {
    return plan.loops() == Loops.RECURSIVE
        || plan.mayHang()
        || (WriteTrial.makesIndex(command)
            && database.replica().storage().storedBytes() > LARGE_BYTES);
  }

  /**
   * Queues a write for a trial run on the leader. The write is proposed to the log only if that run
   * succeeds.
   *
   * @param request the client's request; the caller must have claimed the exclusive right to answer
   *     it
   * @param refusals answers the request if the write is not applied
   */
  void tryFirst(
      Request request, ExecuteCommand command, Plan plan, PendingWrite.Proposer refusals) {
    new LongWrite(command, refusals, 0, plan, () -> {}).returned(request);
  }

  /**
   * Returns whether the given write is awaiting or undergoing its trial run on the leader. Such a
   * write may still be applied, so a client that retries it must not be told that it failed.
   */
  boolean holds(SessionId session, long sequence) {
    return open.stream().anyMatch(write -> write.is(session, sequence));
  }

  /**
   * Aborts all attempts of the given write that are awaiting or undergoing their trial run on the
   * leader.
   */
  void end(SessionId session, long sequence, Failure why) {
    open.stream()
        .filter(write -> write.is(session, sequence))
        .forEach(write -> write.returned.outcome().end(why));
  }

  Overruns overruns() {
    return overruns;
  }

  void close() {
    thread.shutdown();
  }

  /**
   * One attempt to get an autocommit write applied. A write may need several attempts, so each
   * records how often the leader has already tried the write out.
   */
  private final class LongWrite implements PendingWrite.Proposer {
    private final ExecuteCommand command;
    private final PendingWrite.Proposer refusals;
    private final int trials;

    private final Plan plan;

    /** Releases what this attempt holds until its proposal ends: a trial run, or reserved keys. */
    private final Runnable release;

    /** The client's request; null until the write is queued for a trial run on the leader. */
    private volatile Request returned;

    LongWrite(
        ExecuteCommand command,
        PendingWrite.Proposer refusals,
        int trials,
        Plan plan,
        Runnable release) {
      this.release = release;
      this.plan = plan;
      this.command = command;
      this.refusals = refusals;
      this.trials = trials;
    }

    boolean is(SessionId session, long sequence) {
      return command.sequence() == sequence && command.session().equals(session);
    }

    @Override
    public ServerMessage ended(ServerMessage answer) {
      release.run();
      return answer;
    }

    @Override
    public void notDone(Request request, Failure why) {
      release.run();
      refusals.notDone(request, why);
    }

    @Override
    public void returned(Request request, CommandResult why) {
      release.run();
      if (why instanceof OverBudget over) {
        if (over.operationsMax() > 0 && plan.hasProgram()) {
          overruns.note(plan, true);
        }
        returned(request);
      } else {
        refusals.returned(request, why);
      }
    }

    private void returned(Request request) {
      returned = request;
      open.add(this);
      Failure ended = request.outcome().takeBack(end -> giveUp(request, end));
      if (ended != null) {
        giveUp(request, ended);
      } else if (trials == TRIALS_MAX) {
        refuse(
            request,
            Failures.busy("the write takes long and found no pause between the writes of others"));
      } else {
        try {
          thread.execute(() -> {
            run(request);
            open.remove(this);
          });
        } catch (RejectedExecutionException e) {
          refuse(request, Failures.unavailable("this node is stopping"));
        }
      }
    }

    private void refuse(Request request, Failure why) {
      if (request.outcome().claim()) {
        giveUp(request, why);
      }
    }

    private void giveUp(Request request, Failure why) {
      open.remove(this);
      refusals.notDone(request, why);
    }

    private void run(Request request) {
      rest();
      awaitFollowers(request);
      Failure failure;
      int timeoutMillis =
          request.message() instanceof Execute execute ? execute.timeoutMillis() : 0;
      try (WriteTrial trial =
          new WriteTrial(
              database.transactions(),
              command,
              plan.schemaVersion(),
              plan.cost(database.queries()),
              timeoutMillis)) {
        if (!request.outcome().run(trial::cancel)) {
          return;
        }
        failure = tryOut(request, trial);
      } catch (TransactionLostException e) {
        failure =
            e.sqlState().equals(SqlState.ROLLED_BACK_BY_CONSTRAINT.code())
                    || e.sqlState().equals(SqlState.DATA_CORRUPTED.code())
                ? Failures.statement(e.sqlState(), e.getMessage())
                : Failures.of(e, database.topology());
      } catch (ProtocolException e) {
        failure = Failures.entryTooLarge(e.getMessage());
      } catch (RuntimeException e) {
        failure =
            failed(request, Failures.statement(SqlState.INTERNAL_ERROR, "internal error: " + e), e);
      } catch (Error e) {
        failure = failed(request, Failures.unavailable("this node failed: " + e), e);
      }
      Failure ended = request.outcome().stop();
      if (ended != null || failure != null) {
        refuse(request, ended != null ? ended : failure);
      }
    }

    private Failure failed(Request request, Failure why, Throwable cause) {
      LOG.error("a long write failed", cause);
      // Only the thread that has claimed a request may answer it. If this thread did so before the
      // exception, it must answer now, or the client would wait forever.
      request.outcome().decide(Failures.outcomeUnknown(cause.toString(), database.topology()));
      return why;
    }

    /**
     * Runs the write on the leader as a trial, and proposes it on success. Returns the failure to
     * report, or null if the write was proposed or the request has already ended.
     */
    private Failure tryOut(Request request, WriteTrial trial) throws TransactionLostException {
      long begun = System.nanoTime();
      Future<?> watch = watchForHang(request);
      QueryMemoryGuard.Query memory = database.queries().beginWrite(request);
      CommandResult result;
      Run.Scope running = request.run().enter();
      try {
        result = trial.run(write -> floors.applyToLongWrite(plan, write));
      } finally {
        running.leave();
        memory.end();
        watch.cancel(false);
        long rest = Math.min(millisSince(begun), REST_MILLIS_MAX);
        restsUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(rest);
      }
      Failure ended = request.outcome().stop();
      if (ended != null || result instanceof CommandResult.Failed) {
        return ended != null ? ended : Failures.failure((CommandResult.Failed) result);
      }
      request.run().completed();
      if (millisSince(begun) > SHORT_MILLIS) {
        LOG.info(
            "took {} ms before it is logged: {}",
            millisSince(begun),
            WriteBarrier.textOf(command.statements().get(0).call().sql()));
        followersLag = true;
      }
      trial.propose(entry ->
          request.outcome().claim()
              && proposals.propose(
                  request,
                  entry,
                  new LongWrite(command, refusals, trials + 1, plan, trial::ended)));
      return null;
    }
  }

  /**
   * Starts a periodic check for a statement that keeps running despite an interrupt. If the check
   * finds one and the request was aborted, the client gets its error without waiting for SQLite.
   * Returns a future for cancelling the check.
   */
  private Future<?> watchForHang(Request request) {
    return RepeatedTask.schedule(
        database.timer(),
        POLL_MILLIS,
        "the look after a write that takes long",
        () -> {
          if (database.transactions().isHanging()) {
            request.outcome().abandon();
          }
        });
  }

  /**
   * Delays the next long write while other writes are pending, for at most as long as the previous
   * long write blocked them.
   */
  private void rest() {
    long left = restsUntilNanos - System.nanoTime();
    while (left > 0 && proposals.count() > 0) {
      pause(Math.min(TimeUnit.NANOSECONDS.toMillis(left) + 1, POLL_MILLIS));
      left = restsUntilNanos - System.nanoTime();
    }
  }

  private static void pause(long millis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  /**
   * Waits until a majority of the nodes has applied the previous long write. Without this wait, a
   * series of long writes would leave the followers further and further behind, and a failover
   * would have to wait for one of them to catch up.
   */
  private void awaitFollowers(Request request) {
    long begun = System.nanoTime();
    long index = database.replica().appliedIndex();
    while (followersLag
        && !request.outcome().over()
        && database.leads()
        && millisSince(begun) < BlockingBudget.LONGEST_MILLIS) {
      followersLag = !followers.haveApplied(index);
      if (followersLag) {
        pause(POLL_MILLIS);
      }
    }
  }

  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }
}
