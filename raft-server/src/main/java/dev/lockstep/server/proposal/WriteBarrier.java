package dev.lockstep.server.proposal;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.query.StatementStatistics;
import dev.lockstep.server.transaction.state.LogHold;
import dev.lockstep.sql.runtime.routine.ProgramSummary;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blocks other writes while one long write or transaction runs, so that the committed state does
 * not change. The blocked writes are queued without entering the log, and thus do not delay reads.
 * Thread-safe.
 */
public final class WriteBarrier implements LogHold.Source {
  private static final Logger LOG = LoggerFactory.getLogger(WriteBarrier.class);

  private static final long POLL_MILLIS = 20;

  /**
   * How long a write may be blocked by a long write or transaction. It then fails with a retryable
   * error that tells the client what it was waiting for.
   */
  static final long OTHERS_WAIT_MILLIS = 5_000;

  /**
   * Clients keep their named locks alive with renewals, which are blocked like any other write. If
   * writes were blocked for this long, the leader renews the locks itself, so that they do not
   * expire.
   */
  private static final long RENEWALS_WAIT_MILLIS = 10_000;

  /**
   * The run time on the leader above which a write is expected to be slow to apply too. Other
   * writes stay queued until such a write has been applied.
   */
  private static final long SLOW_APPLY_MILLIS = 50;

  private static final int TEXT_CHARACTERS = 100;

  private final ReplicatedLog log;
  private final ScheduledExecutorService timer;
  private final Supplier<Set<SessionId>> lockHolders;
  private final Function<SessionId, byte[]> renewal;
  private final Semaphore free = new Semaphore(1);
  private volatile Hold latest;

  /**
   * Creates a barrier that does not block any writes yet.
   *
   * @param lockHolders supplies the sessions that currently hold named locks
   * @param renewal builds the log entry that renews a given session
   */
  public WriteBarrier(
      ReplicatedLog log,
      ScheduledExecutorService timer,
      Supplier<Set<SessionId>> lockHolders,
      Function<SessionId, byte[]> renewal) {
    this.log = log;
    this.timer = timer;
    this.lockHolders = lockHolders;
    this.renewal = renewal;
  }

  private Hold held(String reason) {
    ReplicatedLog.Hold kept = null;
    try {
      kept = log.hold(reason);
      latest = new Hold(kept);
      return latest;
    } catch (RuntimeException | Error e) {
      if (kept != null) {
        kept.close();
      }
      free.release();
      throw e;
    }
  }

  /**
   * Waits until a hold that is closed has also been lifted. Until then there can be no other, and a
   * slow step without one would keep the log from being applied.
   */
  public void awaitLifted(BooleanSupplier wanted) {
    Hold last = latest;
    if (last != null && last.isClosed()) {
      last.await(last.lifted, wanted);
    }
  }

  @Override
  public Hold hold(SessionId session, String sql, BooleanSupplier wanted, Runnable poll) {
    if (!free.tryAcquire()) {
      return null;
    }
    Hold hold = held("a write that takes long: " + textOf(sql));
    boolean begun = false;
    try {
      if (hold.awaitEarlier(session, wanted)) {
        hold.kept.letPass(null);
        hold.watch(poll);
        begun = true;
      }
    } finally {
      if (!begun) {
        hold.close();
      }
    }
    return begun ? hold : null;
  }

  public boolean isHeld() {
    return free.availablePermits() == 0;
  }

  /**
   * Proposes a log entry that has no effect. Once it is applied, all earlier writes have been
   * applied too. If a long transaction is blocking writes, this entry waits like any other write,
   * and so uses up some of the time for which that transaction may block others.
   *
   * @return a future that completes with null when the entry is applied, or with the failure
   */
  public CompletableFuture<LogFailure> passBarrier(SessionId session) {
    Barrier barrier = new Barrier(renewal.apply(session), new CompletableFuture<>());
    log.propose(log.status().term(), barrier);
    return barrier.failure;
  }

  /** Returns the SQL without its literals, truncated for use in a message. */
  public static String textOf(String sql) {
    String text = StatementStatistics.withoutLiterals(ProgramSummary.of(sql));
    return text.length() <= TEXT_CHARACTERS ? text : text.substring(0, TEXT_CHARACTERS) + "…";
  }

  /** One period during which a long write or transaction keeps other writes out of the log. */
  public final class Hold implements LogHold {
    private final ReplicatedLog.Hold kept;
    private final long begun = System.nanoTime();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicBoolean ended = new AtomicBoolean();
    private final CompletableFuture<Void> lifted = new CompletableFuture<>();
    private volatile Future<?> watch;

    /**
     * The sessions that held named locks when the blocking of writes began. They cannot renew their
     * locks meanwhile, so the leader must keep the locks from expiring.
     */
    private volatile Set<SessionId> locked = Set.of();

    /**
     * Whether the long write or transaction that is blocking other writes has proposed its own log
     * entry.
     */
    private volatile boolean proposed;

    // An action, set by endWith(), that proposes one more log entry just before the blocked writes
    // are let into the log. Guarded by this object's lock.
    private Runnable lastEntry = () -> {};
    private boolean ending;

    private Hold(ReplicatedLog.Hold kept) {
      this.kept = kept;
    }

    /**
     * Waits until all earlier proposals are applied. That may take long, or forever while the disk
     * is full.
     *
     * @param wanted polled every few milliseconds; false aborts the wait
     * @return false if the wait was aborted or failed, or this node is not the leader
     */
    boolean awaitEarlier(SessionId session, BooleanSupplier wanted) {
      if (!log.status().leads()
          || !await(passBarrier(session).thenApply(Objects::isNull), wanted).orElse(false)) {
        return false;
      }
      locked = lockHolders.get();
      return true;
    }

    /**
     * Waits for the outcome of a proposal that bypassed the barrier. Returns empty if the wait is
     * cancelled or this node loses leadership.
     */
    public <T> Optional<T> await(CompletableFuture<T> outcome, BooleanSupplier wanted) {
      while (wanted.getAsBoolean() && log.status().leads()) {
        try {
          return Optional.ofNullable(outcome.get(POLL_MILLIS, TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
          giveUpLate();
        } catch (ExecutionException e) {
          throw new IllegalStateException("a proposal is applied or not", e);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          break;
        }
      }
      return Optional.empty();
    }

    /**
     * Sets an action that proposes one final log entry just before the blocked writes are released.
     * Runs the action immediately if their release has already begun.
     */
    public synchronized void endWith(Runnable proposal) {
      lastEntry = proposal;
      if (ending) {
        proposal.run();
      }
    }

    private void watch(Runnable poll) {
      watch =
          timer.scheduleWithFixedDelay(
              () -> {
                try {
                  if (closed.get()) {
                    // close() may have lacked the memory to schedule the end.
                    end();
                  } else {
                    poll.run();
                    giveUpLate();
                  }
                } catch (RuntimeException | Error e) {
                  // The periodic check has failed. Lift the barrier, which might otherwise block
                  // writes forever.
                  close();
                  LOG.error("nobody looks after a transaction that takes long", e);
                }
              },
              POLL_MILLIS,
              POLL_MILLIS,
              TimeUnit.MILLISECONDS);
    }

    @Override
    public boolean isWaitedFor() {
      return kept.isWaitedFor();
    }

    @Override
    public boolean isClosed() {
      return closed.get();
    }

    /**
     * Fails the writes that have been blocked too long, with a retryable error that tells their
     * clients what they were waiting for.
     */
    void giveUpLate() {
      kept.giveUpAfter(OTHERS_WAIT_MILLIS);
    }

    @Override
    public boolean pass(BooleanSupplier proposal) {
      proposed = passing(proposal::getAsBoolean);
      return proposed;
    }

    /**
     * Runs {@code proposal} and returns its result. The entries that it proposes enter the log
     * although other writes are blocked. Synchronized, because the log exempts only one thread at a
     * time.
     */
    public synchronized <T> T passing(Supplier<T> proposal) {
      kept.letPass(Thread.currentThread());
      try {
        return proposal.get();
      } finally {
        kept.letPass(null);
      }
    }

    /**
     * Stops blocking other writes. The work is handed to the timer thread, because the caller may
     * be the thread that applies log entries.
     */
    @Override
    public void close() {
      if (closed.compareAndSet(false, true)) {
        onTimer(this::end);
      }
    }

    private void onTimer(Runnable task) {
      try {
        timer.execute(task);
      } catch (RejectedExecutionException stopped) {
        task.run();
      }
    }

    private void end() {
      Future<?> present = watch;
      if (present != null) {
        present.cancel(false);
      }
      if (ended.getAndSet(true)) {
        return;
      }
      CompletableFuture<?> applied = null;
      try {
        proposeLast();
        applied = barrierAfterSlowEntry();
      } catch (RuntimeException e) {
        LOG.error("numbers were not given back, or sessions with named locks not renewed", e);
      } finally {
        // Unblock the other writes even after an exception, or they would stay blocked forever.
        if (applied == null) {
          release();
        } else {
          var unused = applied.thenRun(() -> onTimer(this::release));
        }
      }
    }

    /**
     * If a slow write was just proposed, proposes a no-op entry after it, whose completion shows
     * that the write has been applied. The caller keeps other writes out of the log until then.
     * They could not be applied any sooner, and once in the log they would also delay reads of
     * their tables.
     *
     * @return the no-op entry's future, or null if other writes may proceed at once
     */
    private CompletableFuture<?> barrierAfterSlowEntry() {
      boolean slow = System.nanoTime() - begun > TimeUnit.MILLISECONDS.toNanos(SLOW_APPLY_MILLIS);
      return proposed && slow ? passing(() -> passBarrier(SessionId.NONE)) : null;
    }

    private void release() {
      try {
        kept.close();
      } finally {
        free.release();
        lifted.complete(null);
      }
    }

    private synchronized void proposeLast() {
      ending = true;
      kept.letPass(Thread.currentThread());
      lastEntry.run();
      renewLocks();
    }

    /**
     * After writes were blocked for a long time, renews the sessions that hold named locks. The
     * clients' own renewals were blocked too, so other sessions could otherwise take over the
     * expired locks.
     */
    private void renewLocks() {
      LogStatus status = log.status();
      if (!status.leads()
          || System.nanoTime() - begun < TimeUnit.MILLISECONDS.toNanos(RENEWALS_WAIT_MILLIS)) {
        return;
      }
      for (SessionId holder : locked) {
        log.propose(status.term(), new Barrier(renewal.apply(holder), new CompletableFuture<>()));
      }
    }
  }

  /**
   * A log entry that is proposed only to find out when all earlier proposals have been applied,
   * since entries are applied in order. Its command renews a session, which is harmless.
   */
  private record Barrier(byte[] command, CompletableFuture<LogFailure> failure)
      implements CommandProposal {
    @Override
    public void applied(long index, CommandResult result) {
      failure.complete(null);
    }

    @Override
    public void failed(LogFailure why) {
      failure.complete(why);
    }
  }
}
