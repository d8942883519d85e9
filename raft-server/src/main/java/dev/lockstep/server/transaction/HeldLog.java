package dev.lockstep.server.transaction;

import dev.lockstep.server.command.StatementCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The log while it is held for one transaction, because others have interrupted its steps too
 * often. That ends with its commit, when its client pauses, or when others have waited for as long
 * as they may have to. Safe for use by several threads; its monitor is held for moments only.
 */
final class HeldLog {
  /** The next pause between two requests may be so many times as long as the last one. */
  private static final int PAUSE_MARGIN = 4;

  private final TransactionRegistry registry;
  private final ProvisionalTransaction transaction;
  private final StepPatience patience;

  /** A pause between two requests that is short for any client. */
  private final long pauseNanosMin;

  /** Written with the monitor held; null while the log is free. */
  private volatile LogHold hold;

  /** The latest one, which may still be ending; of the thread that works. */
  private LogHold last;

  // Guarded by this.
  private long lookedNanos;
  private boolean working;
  private boolean rested;
  private long restsSinceNanos;
  private long restsNanosMax;
  private long pauseNanos;

  HeldLog(TransactionRegistry registry, ProvisionalTransaction transaction, StepPatience patience) {
    this.registry = registry;
    this.transaction = transaction;
    this.patience = patience;
    this.pauseNanosMin = TimeUnit.MILLISECONDS.toNanos(registry.options().lendAfterMillis());
  }

  /** Whether the log is held for the transaction. Never blocks. */
  boolean isHeld() {
    return hold != null;
  }

  /** Work for a request begins. */
  synchronized void works() {
    working = true;
    pauseNanos = rested ? registry.nanoTime() - restsSinceNanos : 0;
  }

  /** How long the client has paused before that request. */
  synchronized long pauseNanos() {
    return pauseNanos;
  }

  /**
   * It has ended. Nobody waits for the next one longer than it takes to run the steps again, nor
   * for a client that needed more time than that before.
   *
   * @param stepsNanos what that takes
   */
  synchronized void rests(long stepsNanos) {
    working = false;
    rested = true;
    restsSinceNanos = registry.nanoTime();
    restsNanosMax =
        pauseNanos < stepsNanos
            ? Math.min(stepsNanos, Math.max(pauseNanosMin, PAUSE_MARGIN * pauseNanos))
            : 0;
  }

  /**
   * Holds the log, unless it does, or others have waited enough. Blocks; not to be called with the
   * writer's lock.
   *
   * @param next what the present request runs
   * @param wanted whether the request goes on; for any thread
   */
  void hold(String sql, List<StatementCommand> next, BooleanSupplier wanted) {
    synchronized (this) {
      if (hold != null || patience.isUsedUp()) {
        return;
      }
    }
    List<StatementCommand> statements = new ArrayList<>(next);
    transaction.steps().forEach(step -> statements.addAll(step.statements()));
    BooleanSupplier goesOn = () -> wanted.getAsBoolean() && !registry.isOver(transaction);
    LogHold made = registry.hold(transaction.start().session(), sql, goesOn, this::look);
    if (made == null) {
      return;
    }
    try {
      made.setNumbersAside(statements, goesOn);
    } catch (RuntimeException | Error e) {
      made.close();
      throw e;
    }
    synchronized (this) {
      lookedNanos = registry.nanoTime();
      hold = made;
    }
    last = made;
    if (registry.isOver(transaction)) {
      letGo();
    }
  }

  /** As {@link LogHold#expect}, if the log was ever held. */
  void expect(List<StatementCommand> statements, BooleanSupplier wanted) {
    LogHold present = last;
    if (present != null) {
      present.expect(statements, () -> wanted.getAsBoolean() && !registry.isOver(transaction));
    }
  }

  private void look() {
    try {
      letGoInTime();
    } catch (RuntimeException | Error e) {
      // Nobody looks again.
      letGo();
      throw e;
    }
  }

  private void letGoInTime() {
    boolean works;
    boolean pauses;
    boolean turnIsWaitedFor = registry.isWaitedFor(transaction);
    synchronized (this) {
      if (hold == null) {
        return;
      }
      long now = registry.nanoTime();
      if (turnIsWaitedFor || hold.isWaitedFor()) {
        patience.waited(now - lookedNanos);
      }
      lookedNanos = now;
      works = working;
      pauses = !working && now - restsSinceNanos >= restsNanosMax;
    }
    if (works && patience.isUsedUp()) {
      transaction.lose(patience.exceeded());
    } else if (pauses || patience.isUsedUp()) {
      // The next request may find its steps undone, and a commit goes its way in the log.
      letGo();
    }
  }

  /** Lets through what the caller proposes; gives back what it returns. */
  boolean pass(BooleanSupplier proposal) {
    LogHold present;
    synchronized (this) {
      present = hold;
    }
    return present == null ? proposal.getAsBoolean() : present.pass(proposal);
  }

  /** The others go on. Idempotent. */
  void letGo() {
    LogHold ended;
    synchronized (this) {
      ended = hold;
      hold = null;
    }
    if (ended != null) {
      ended.close();
    }
  }
}
