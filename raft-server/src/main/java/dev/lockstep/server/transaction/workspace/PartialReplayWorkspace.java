package dev.lockstep.server.transaction.workspace;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.crash.Run;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.transaction.locking.RowWatch;
import dev.lockstep.server.transaction.locking.TransactionLocks;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.ExecutedStep;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.script.NewStep;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.facts.rows.ChangeCapture;
import dev.lockstep.sql.facts.rows.KeyRange;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/**
 * Runs a step on the write connection, after only those earlier steps that it needs. A write runs
 * first, and then locks exactly the rows that it has changed. If a lock is taken, the write is
 * undone and runs again later.
 */
public final class PartialReplayWorkspace extends WriterWorkspace {
  public PartialReplayWorkspace(
      TransactionContext context,
      ExecutedSteps steps,
      TransactionLocks locks,
      WriterSession session,
      SequenceReservations numbers) {
    super(context, steps, locks, session, numbers);
  }

  @Override
  public StepOutcome run(NewStep step)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException {
    StepRanges ranges = step.ranges();
    List<KeyRange> reads = ranges.reads();
    BitSet needs = prepare(ranges, reads);
    List<KeyRange> observed =
        ranges.returnsRows() ? steps.dependencies().tableEnds(needs, ranges, reads) : List.of();
    if (ranges.isCall()) {
      return runCall(step, needs, observed);
    }
    if (ranges.canCapture()) {
      return runAndLock(step, reads, needs, observed);
    }
    boolean looksUp = !ranges.writes() && ranges.needsLookups();
    return lockAndRun(step, looksUp ? ranges.reads(session.writer()) : reads, needs, observed);
  }

  @Override
  public BitSet prepare(StepRanges ranges, List<KeyRange> reads)
      throws SQLException, Interrupted, TransactionLostException {
    List<KeyRange> needed =
        session.form.listsRows() && ranges.writes() ? ranges.withWholeRows(reads) : reads;
    BitSet needs = steps.neededBy(needed, steps.dependencies().wholeTablesOf(ranges));
    session.replay(needs);
    return needs;
  }

  @Override
  long prepareKeys(String table) throws SQLException, Interrupted, TransactionLostException {
    long greatest = steps.dependencies().greatestDrawnKey(table);
    if (greatest >= 0) {
      return greatest;
    }
    // Not all keys were drawn, so the greatest must be read from the table itself.
    session.replay(steps.neededBy(List.of(), Set.of(table)));
    return 0;
  }

  private StepOutcome runAndLock(
      NewStep step, List<KeyRange> reads, BitSet needs, List<KeyRange> observed)
      throws SQLException, TransactionAbortedException, Interrupted, LockWaitException {
    StateConnection connection = context.writer.connection();
    ChangeCapture capture = connection.capture();
    StepRanges ranges = step.ranges();
    boolean inPlace = true;
    try (RowWatch watch = session.watch(ranges)) {
      capture.begin(ranges.ranges().get(0), ranges.parameterRows());
      // This write may have to be undone. A savepoint is needed for that only if the open SQLite
      // transaction contains earlier requests that must be kept. Otherwise it is cheaper to roll
      // back the whole SQLite transaction.
      boolean hasSavepoint = session.holdsAnyStep();
      if (hasSavepoint) {
        connection.savepoint();
      }
      SessionValues before = session.script().values();
      Run run = execute(step, ranges, reads);
      rethrowFromHook(run.result());
      ExecutedStep taken = run.taken();
      boolean succeeded = taken != null && run.result() instanceof CommandResult.Executed;
      RowWatch.Needs rows = rowsOf(watch, run, reads, ranges::coarseChanges);
      if (succeeded) {
        capture.afterRun();
        inPlace = !capture.wantsUndo();
      }
      if (hasSavepoint && inPlace) {
        connection.releaseSavepoint();
      } else if (hasSavepoint) {
        connection.rollbackToSavepoint();
        session.script().setValues(before);
      } else if (!inPlace) {
        session.restart();
      }
      if (taken == null) {
        return run.outcome();
      }
      if (succeeded) {
        taken.renew(capture.finish(!inPlace));
      }
      boolean returnsRowids = ranges.returnsRows() && ranges.exposesRowids();
      lock(taken, rows, returnsRowids ? concat(observed, taken.tableEnds) : observed);
      taken.reads = concat(taken.reads, observed);
      return add(run, needs, step, inPlace);
    } finally {
      capture.abort();
    }
  }

  private void lock(ExecutedStep taken, RowWatch.Needs rows, List<KeyRange> observed)
      throws SQLException, LockWaitException {
    locks.noteIntent(taken.changes);
    try {
      locks.lockRows(rows);
      locks.lockWrite(taken.ranges, taken.reads, taken.changes, observed);
    } catch (LockWaitException e) {
      context.writer.rollback();
      throw e;
    }
    if (locks.rows.isReadCommitted()) {
      locks.rows.keep(rows);
    } else {
      locks.rows.pin(taken.changes, taken.ranges);
    }
  }
}
