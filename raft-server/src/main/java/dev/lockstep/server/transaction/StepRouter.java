package dev.lockstep.server.transaction;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.StepResult;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.rows.KeyRange;
import java.util.List;
import java.util.Set;

/**
 * Decides where a transaction's next step (client request) runs. A query that needs none of the
 * transaction's own writes runs on a snapshot ({@link ReadView}); any other step runs on the write
 * connection ({@link StepExecutor}). Confined to the thread that runs the transaction.
 */
final class StepRouter {
  private final TransactionStart start;
  private final ExecutedSteps steps;
  private final TransactionLocks locks;
  private final ReadView view;
  private final WriterSession session;
  private final SequenceReservations numbers;
  private final StepExecutor executor;
  private final RetryPriority priority;

  StepRouter(
      TransactionStart start,
      ExecutedSteps steps,
      TransactionLocks locks,
      ReadView view,
      WriterSession session,
      SequenceReservations numbers,
      StepExecutor executor,
      RetryPriority priority) {
    this.start = start;
    this.steps = steps;
    this.locks = locks;
    this.view = view;
    this.session = session;
    this.numbers = numbers;
    this.executor = executor;
    this.priority = priority;
  }

  /** Runs a step on a snapshot if possible, and otherwise on the write connection. */
  StepResult run(NewStep step) throws TransactionLostException, LockWaitException, Interrupted {
    if (StepRanges.arePlainQueries(step.statements()) && mayUseSnapshot()) {
      List<KeyRange> reads = step.ranges().reads();
      StepResult result =
          steps.neededBy(reads, steps.count(), Set.of()).isEmpty() ? view.run(step, reads) : null;
      if (result != null) {
        return result;
      }
    }
    return onWriter(step, () -> executor.run(step));
  }

  private boolean mayUseSnapshot() {
    return steps.onlyPlainReads() ? view.isFrozen() || !priority.claim() : isShort();
  }

  /**
   * Reclassifies the transaction as long if necessary, and returns whether it is still short. The
   * difference matters after another thread has rolled back this transaction's work on the shared
   * write connection. A short transaction then reruns only the earlier requests that its new
   * request depends on; a long one reruns all of them.
   */
  private boolean isShort() {
    session.becomeLongIfCostly();
    if (priority.claim()
        || numbers.takesAnyAsRow()
        || steps.hasEmptySavepoints()
        || !start.foreignKeys()
        || locks.profile().needsFullReplay()
        || (steps.wrote() && session.hasOldSchema())) {
      session.becomeLong();
    }
    return !session.isLong();
  }

  /** Runs the work of a step on the write connection. */
  <T> T onWriter(NewStep step, WriterSession.Work<T> work)
      throws TransactionLostException, LockWaitException, Interrupted {
    if (step.ranges().writes()) {
      priority.noteWrite();
    }
    if (isShort() && step.ranges().hasHiddenEffects()) {
      session.becomeLong();
    }
    try {
      return session.run(step.statements(), work);
    } catch (TransactionLostException e) {
      if (step.ranges().writes() && e.state() == SqlState.SERIALIZATION_FAILURE) {
        // The write conflicted with another transaction. Record which rows it tried to change, so
        // that the client's retry locks those rows as soon as it reads them.
        locks.learnFromLoss(step.ranges().coarseChanges());
      }
      throw e;
    } finally {
      // A reader keeps a frozen snapshot: it may have run queries there that cannot be validated.
      if (view.isFrozen()
          ? !steps.onlyPlainReads()
          : session.isLong() || view.shouldDropSnapshot()) {
        view.dropSnapshot();
      }
    }
  }

  /** Runs {@code work} on the write connection, with all of the transaction's writes visible. */
  <T> T inOwnState(List<StatementCommand> statements, WriterSession.Work<T> work)
      throws TransactionLostException, LockWaitException, Interrupted {
    return session.run(
        statements,
        () -> {
          if (steps.onlyPlainReads()) {
            session.restart();
          } else {
            session.validate();
            session.replay(steps.neededBy(List.of(KeyRange.EVERYTHING), steps.count(), Set.of()));
          }
          return work.run();
        });
  }
}
