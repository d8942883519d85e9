package dev.lockstep.server.write;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.OverBudget;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.log.RepeatedTask;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.QueryWatch;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.RequestOutcome;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.TransactionLostException;
import dev.lockstep.server.transaction.WriteTrial;
import dev.lockstep.sql.StatementCost.Loops;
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
 * Autocommit writes that take long, or may never end. Each is run here first, one after the other
 * on a thread of its own, where its client, its limit of time and an operator can end it. Only if
 * it succeeds does the log get it. What others propose waits meanwhile, so that nothing changes the
 * state between the two runs. Reads go on. Safe for use by several threads.
 */
final class LongWrites {
  private static final Logger LOG = LoggerFactory.getLogger(LongWrites.class);

  private static final long LOOK_MILLIS = 100;
  private static final long THREAD_IDLE_SECONDS = 10;

  /** How long a write may keep others waiting, unless its client has allowed it more time. */
  private static final long HOLDS_OTHERS_MILLIS = 10_000;

  /** The same for definitions, and whatever the client has allowed. */
  private static final long HOLDS_OTHERS_MILLIS_MAX = 600_000;

  /** The longest time for which others go first after such a write. */
  private static final long REST_MILLIS_MAX = 10_000;

  /** What takes less is not worth a word, and no follower falls behind by it. */
  private static final long SHORT_MILLIS = 100;

  /** A database in which an index may take more than every write may. */
  private static final long LARGE_BYTES = 16L << 20;

  private static final int TRIALS_MAX = 5;

  private final ServedDatabase database;
  private final Proposals proposals;
  private final LogHolds logHolds;
  private final Followers followers;
  private final ThreadPoolExecutor thread;
  private final Set<LongWrite> open = ConcurrentHashMap.newKeySet();

  /** Until then others go first. Of the one thread. */
  private long restsUntilNanos = System.nanoTime();

  /** Whether others may still be applying the last one. Of the one thread. */
  private boolean followersLag;

  LongWrites(ServedDatabase database, Proposals proposals, LogHolds logHolds, Followers followers) {
    this.database = database;
    this.proposals = proposals;
    this.logHolds = logHolds;
    this.followers = followers;
    this.thread =
        new ThreadPoolExecutor(
            1,
            1,
            THREAD_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> {
              Thread made = new Thread(task, "lockstep-long-write");
              made.setDaemon(true);
              return made;
            });
    thread.allowCoreThreadTimeOut(true);
  }

  /**
   * Who proposes an autocommit write, and runs it here if it comes back.
   *
   * @param refusals decides if it does not get into the log
   */
  PendingWrite.Proposer proposerOf(
      ExecuteCommand command, Plan plan, PendingWrite.Proposer refusals) {
    return new LongWrite(command, refusals, 0, plan, null);
  }

  /**
   * Whether a write is a long one without a dry run: it may never end, SQLite may not notice that
   * it is to end, or it builds an index in a large database.
   */
  boolean comesFirst(Plan plan, ExecuteCommand command) {
    return plan.loops() == Loops.RECURSIVE
        || plan.mayHang()
        || (WriteTrial.makesIndex(command) && database.replica().storedBytes() > LARGE_BYTES);
  }

  /**
   * Runs a write before the log has it for the first time.
   *
   * @param request is claimed
   * @param refusals as for {@link #proposerOf}
   */
  void tryFirst(
      Request request, ExecuteCommand command, Plan plan, PendingWrite.Proposer refusals) {
    new LongWrite(command, refusals, 0, plan, null).returned(request);
  }

  /**
   * Whether this write came back, and is neither in the log again nor given up: then another
   * attempt must not be refused as if nothing came of it.
   */
  boolean holds(SessionId session, long sequence) {
    return open.stream().anyMatch(write -> write.is(session, sequence));
  }

  /** Ends all attempts of this write that came back, as far as their outcomes are open. */
  void end(SessionId session, long sequence, Failure why) {
    open.stream()
        .filter(write -> write.is(session, sequence))
        .forEach(write -> write.returned.outcome().end(why));
  }

  void close() {
    thread.shutdown();
  }

  /** One that was proposed, and may have been run here before. */
  private final class LongWrite implements PendingWrite.Proposer {
    private final ExecuteCommand command;
    private final PendingWrite.Proposer refusals;
    private final int trials;

    private final Plan plan;

    /** Where it has run before, if it stays there until this proposal ends; else null. */
    private final WriteTrial inPlace;

    /** The request, from when the write came back. */
    private volatile Request returned;

    LongWrite(
        ExecuteCommand command,
        PendingWrite.Proposer refusals,
        int trials,
        Plan plan,
        WriteTrial inPlace) {
      this.inPlace = inPlace;
      this.plan = plan;
      this.command = command;
      this.refusals = refusals;
      this.trials = trials;
    }

    boolean is(SessionId session, long sequence) {
      return command.sequence() == sequence && command.session().equals(session);
    }

    private void leavePlace() {
      if (inPlace != null) {
        inPlace.ended();
      }
    }

    @Override
    public ServerMessage ended(ServerMessage answer) {
      leavePlace();
      return answer;
    }

    @Override
    public void notDone(Request request, Failure why) {
      leavePlace();
      refusals.notDone(request, why);
    }

    @Override
    public void returned(Request request, CommandResult why) {
      leavePlace();
      if (why instanceof OverBudget) {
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
          thread.execute(
              () -> {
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
      Failure failure;
      ValueLimit limit = new ValueLimit(database.queries().valueBytesMax(plan.largeValues()));
      try (WriteTrial trial =
          new WriteTrial(database.replica().transactions(), command, plan.mayHang(), limit)) {
        rest();
        awaitFollowers(request);
        if (!request.outcome().run(trial::close)) {
          return;
        }
        trial.awaitTurn();
        failure = request.outcome().run(trial::cancel) ? tryOut(request, trial) : null;
      } catch (TransactionLostException e) {
        failure = Failures.of(e, database.topology());
      } catch (RuntimeException e) {
        failure = failed(request, Failures.statement("XX000", "internal error: " + e), e);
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
      // If it was about to be proposed, nobody else may ever answer.
      request.outcome().decide(Failures.outcomeUnknown(cause.toString(), database.topology()));
      return why;
    }

    /** Returns null if the write was proposed, or the request has ended. */
    private Failure tryOut(Request request, WriteTrial trial) throws TransactionLostException {
      String text = LogHolds.textOf(command.statements().get(0).call().sql());
      long begun = System.nanoTime();
      try (LogHolds.Hold hold = logHolds.begin("a write that takes long: " + text)) {
        if (!hold.awaitEarlier(command.session(), () -> !request.outcome().over())) {
          return Failures.notLeader(database.topology());
        }
        Future<?> watch = watch(request, command, hold, trial);
        QueryWatch.Query memory = database.queries().begin(request);
        ExecuteCommand tried;
        try {
          tried = trial.run(database.replica().format());
        } finally {
          memory.end();
          watch.cancel(false);
        }
        Failure ended = request.outcome().stop();
        if (ended != null) {
          return ended;
        }
        if (tried == null) {
          return trial.failure() != null
              ? Failures.failure(trial.failure())
              : Failures.busy("the write was interrupted");
        }
        if (millisSince(begun) > SHORT_MILLIS) {
          LOG.info("took {} ms before it is logged: {}", millisSince(begun), text);
          followersLag = true;
        }
        propose(request, trial, tried);
        return null;
      } finally {
        long rest = Math.min(millisSince(begun), REST_MILLIS_MAX);
        restsUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(rest);
      }
    }

    private void propose(Request request, WriteTrial trial, ExecuteCommand tried)
        throws TransactionLostException {
      RequestOutcome outcome = request.outcome();
      if (trial.isInPlace()) {
        LongWrite next = new LongWrite(tried, refusals, trials + 1, plan, trial);
        trial.propose(tried, entry -> outcome.claim() && proposals.propose(request, entry, next));
      } else if (outcome.claim()) {
        proposals.propose(request, tried, new LongWrite(tried, refusals, trials + 1, plan, null));
      }
    }
  }

  /** Who has kept others waiting lets them go on for as long. */
  private void rest() {
    long left = restsUntilNanos - System.nanoTime();
    while (left > 0 && proposals.count() > 0) {
      pause(Math.min(TimeUnit.NANOSECONDS.toMillis(left) + 1, LOOK_MILLIS));
      left = restsUntilNanos - System.nanoTime();
    }
  }

  private static void pause(long millis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  /**
   * Waits until a majority has applied the last long write. It takes the others as long as this
   * node, and if the next one came at once they would fall behind without limit; so long would a
   * failover take.
   */
  private void awaitFollowers(Request request) {
    long begun = System.nanoTime();
    long index = database.replica().appliedIndex();
    while (followersLag
        && !request.outcome().over()
        && database.leads()
        && millisSince(begun) < HOLDS_OTHERS_MILLIS_MAX) {
      followersLag = !followers.haveApplied(index);
      if (followersLag) {
        pause(LOOK_MILLIS);
      }
    }
  }

  private Future<?> watch(
      Request request, ExecuteCommand command, LogHolds.Hold hold, WriteTrial trial) {
    long begun = System.nanoTime();
    long othersMillis = holdsOthersMillis(request, command);
    return RepeatedTask.schedule(
        database.timer(),
        LOOK_MILLIS,
        "the look after a write that takes long",
        () -> {
          if (millisSince(begun) > othersMillis && (hold.isWaitedFor() || trial.isWaitedFor())) {
            request.outcome().end(heldOthers(othersMillis));
          }
          hold.giveUpLate();
          request.outcome().interruptAgain();
          if (database.replica().transactions().isHanging()) {
            request.outcome().abandon();
          }
        });
  }

  private static Failure heldOthers(long millis) {
    return Failures.statement(
        "57014",
        "canceling statement: it has kept other writes waiting for "
            + millis
            + " ms; write less at once, or allow it more time with Statement.setQueryTimeout");
  }

  private static long holdsOthersMillis(Request request, ExecuteCommand command) {
    boolean defines =
        command.statements().stream()
            .anyMatch(statement -> statement.kind() == StatementCommand.Kind.DEFINITION);
    if (defines) {
      return HOLDS_OTHERS_MILLIS_MAX;
    }
    int allowed = request.message() instanceof Execute execute ? execute.timeoutMillis() : 0;
    return Math.min(HOLDS_OTHERS_MILLIS_MAX, Math.max(HOLDS_OTHERS_MILLIS, allowed));
  }

  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }
}
