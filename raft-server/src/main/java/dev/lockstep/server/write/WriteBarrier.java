package dev.lockstep.server.write;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.query.StatementStatistics;
import dev.lockstep.server.transaction.LogHold;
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
 * Gives one long write or transaction at a time exclusive use of the committed state. Other writes
 * queue before the log, where they do not block reads. Thread-safe.
 */
final class WriteBarrier implements LogHold.Source {
  private static final Logger LOG = LoggerFactory.getLogger(WriteBarrier.class);

  private static final long LOOK_MILLIS = 20;

  /** How long a queued write waits before its client is told the reason and retries. */
  static final long OTHERS_WAIT_MILLIS = 5_000;

  /** After a longer hold the clients' own renewals of their named locks may come too late. */
  private static final long RENEWALS_WAIT_MILLIS = 10_000;

  /** After a longer hold, its entry is assumed to apply slowly enough to delay reads. */
  private static final long SLOW_APPLY_MILLIS = 50;

  private static final int TEXT_CHARACTERS = 100;

  private final ReplicatedLog log;
  private final ScheduledExecutorService timer;
  private final Supplier<Set<SessionId>> lockHolders;
  private final Function<SessionId, byte[]> renewal;
  private final Semaphore free = new Semaphore(1);

  /**
   * @param lockHolders the sessions that have named locks at present
   * @param renewal the entry that renews a session
   */
  WriteBarrier(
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
    try {
      return new Hold(log.hold(reason));
    } catch (RuntimeException | Error e) {
      free.release();
      throw e;
    }
  }

  @Override
  public Hold hold(SessionId session, String sql, BooleanSupplier wanted, Runnable look) {
    if (!free.tryAcquire()) {
      return null;
    }
    Hold hold = held("a write that takes long: " + textOf(sql));
    boolean begun = false;
    try {
      if (hold.awaitEarlier(session, wanted)) {
        hold.kept.letPass(null);
        hold.watch(look);
        begun = true;
      }
    } finally {
      if (!begun) {
        hold.close();
      }
    }
    return begun ? hold : null;
  }

  boolean isHeld() {
    return free.availablePermits() == 0;
  }

  /**
   * Proposes an entry that changes nothing. It waits like any write, and so counts against whoever
   * keeps writes waiting.
   *
   * @return completed with null when the entry is applied, or with the reason why it is not
   */
  CompletableFuture<LogFailure> passBarrier(SessionId session) {
    Barrier barrier = new Barrier(renewal.apply(session), new CompletableFuture<>());
    log.propose(log.status().term(), barrier);
    return barrier.failure;
  }

  /** A statement without its values, cut to what fits a message. */
  static String textOf(String sql) {
    String text = StatementStatistics.withoutLiterals(sql);
    return text.length() <= TEXT_CHARACTERS ? text : text.substring(0, TEXT_CHARACTERS) + "…";
  }

  /** One use of the barrier. */
  final class Hold implements LogHold {
    private final ReplicatedLog.Hold kept;
    private final long begun = System.nanoTime();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile Future<?> watch;

    /** The sessions whose named locks must not expire during the hold. */
    private volatile Set<SessionId> locked = Set.of();

    /** Whether the long work has given its entry to the log. */
    private volatile boolean proposed;

    // Guarded by this.
    private Runnable lastEntry = () -> {};
    private boolean ending;

    private Hold(ReplicatedLog.Hold kept) {
      this.kept = kept;
    }

    /**
     * Waits until everything that was proposed before is applied. That may take long, or never
     * happen while the disk is full.
     *
     * @param wanted asked every few milliseconds whether to go on waiting
     * @return false if it is in vain
     */
    boolean awaitEarlier(SessionId session, BooleanSupplier wanted) {
      if (!log.status().leads()
          || !await(passBarrier(session).thenApply(Objects::isNull), wanted).orElse(false)) {
        return false;
      }
      locked = lockHolders.get();
      return true;
    }

    /** Waits for a proposal that bypassed the hold. Empty if cancelled or leadership is lost. */
    <T> Optional<T> await(CompletableFuture<T> outcome, BooleanSupplier wanted) {
      while (wanted.getAsBoolean() && log.status().leads()) {
        try {
          return Optional.ofNullable(outcome.get(LOOK_MILLIS, TimeUnit.MILLISECONDS));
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

    /** Sets the action that proposes the hold's last entry, ahead of the queued ones. */
    synchronized void endWith(Runnable proposal) {
      lastEntry = proposal;
      if (ending) {
        proposal.run();
      }
    }

    private void watch(Runnable look) {
      watch =
          timer.scheduleWithFixedDelay(
              () -> {
                try {
                  look.run();
                  giveUpLate();
                } catch (RuntimeException | Error e) {
                  // Without a working check the hold might never end.
                  close();
                  LOG.error("nobody looks after a transaction that takes long", e);
                }
              },
              LOOK_MILLIS,
              LOOK_MILLIS,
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

    /** Fails long-queued proposals as BUSY, which tells their clients the reason. */
    void giveUpLate() {
      kept.giveUpAfter(OTHERS_WAIT_MILLIS);
    }

    @Override
    public boolean pass(BooleanSupplier proposal) {
      proposed = passing(proposal::getAsBoolean);
      return proposed;
    }

    /** As {@link #pass}. One thread at a time, for the log lets only one through. */
    synchronized <T> T passing(Supplier<T> proposal) {
      kept.letPass(Thread.currentThread());
      try {
        return proposal.get();
      } finally {
        kept.letPass(null);
      }
    }

    /** Ends the hold on the timer thread, because the caller may be the apply thread. */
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
      CompletableFuture<?> applied = null;
      try {
        proposeLast();
        applied = barrierAfterSlowEntry();
      } catch (RuntimeException e) {
        LOG.error("numbers were not given back, or sessions with named locks not renewed", e);
      } finally {
        // Always release the hold, or all writes would block forever.
        if (applied == null) {
          release();
        } else {
          var unused = applied.thenRun(() -> onTimer(this::release));
        }
      }
    }

    /**
     * Other writes cannot be applied before a slow entry anyway. Once committed behind it, they
     * would make the reads of their tables wait too, so they stay out of the log until then.
     *
     * @return null if they may go on at once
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
      }
    }

    private synchronized void proposeLast() {
      ending = true;
      kept.letPass(Thread.currentThread());
      lastEntry.run();
      renewLocks();
    }

    /**
     * Renews the leases of lock holders, which the hold has blocked, before others can take the
     * locks.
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

  /** An entry that only renews a session. Once it is applied, all earlier proposals are too. */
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
