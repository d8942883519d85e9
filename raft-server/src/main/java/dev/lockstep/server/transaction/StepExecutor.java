package dev.lockstep.server.transaction;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.RowSink;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.execute.StepResult;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.lock.ContentionPolicy;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.thread.ProcessorTime;
import dev.lockstep.server.transaction.TransactionCounters.Event;
import dev.lockstep.sql.connection.SqliteWriter;
import dev.lockstep.sql.rows.ChangeCapture;
import dev.lockstep.sql.rows.KeyRange;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs a transaction's next request on the shared write connection. The request is a write, or a
 * query that must see the transaction's own writes.
 *
 * <p>A short transaction runs a write first, and then locks exactly the rows changed. If a lock is
 * unavailable, the write is rolled back and retried later. That would be too costly for a long
 * transaction, which instead first locks everything that the write might change. Call on the
 * transaction's thread, with the write connection's lock held.
 */
final class StepExecutor {
  /** A transaction is classified as long once a single write changes more than this many rows. */
  private static final int SHORT_ROWS_MAX = 1_024;

  private final TransactionContext context;
  private final ExecutedSteps steps;
  private final TransactionLocks locks;
  private final WriterSession session;
  private final SequenceReservations numbers;
  private final TransactionLimits limits;

  StepExecutor(
      TransactionContext context,
      ExecutedSteps steps,
      TransactionLocks locks,
      WriterSession session,
      SequenceReservations numbers,
      TransactionLimits limits) {
    this.context = context;
    this.steps = steps;
    this.locks = locks;
    this.session = session;
    this.numbers = numbers;
    this.limits = limits;
  }

  private SqliteWriter writer() {
    return context.writer.connection().writer();
  }

  /**
   * Replays the transaction's earlier requests on which a new request depends, so that their writes
   * are visible on the write connection. Returns the positions of those requests.
   */
  BitSet prepare(StepRanges ranges, List<KeyRange> reads)
      throws SQLException, Interrupted, TransactionLostException {
    if (session.isLong()) {
      // Nothing to do: for a long transaction, validation has already replayed every earlier
      // request.
      return new BitSet(0);
    }
    Set<String> appended = ranges.appendedTables();
    BitSet needs =
        steps.neededBy(
            reads,
            steps.count(),
            appended.isEmpty() || !ranges.exposesRowids() ? Set.of() : appended);
    session.replay(needs);
    return needs;
  }

  /** Runs an INSERT whose generated keys the leader allocates. */
  StepResult runKeyed(NewStep step, KeyedStep keyed, StepRanges withoutKeys)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException {
    session.validate();
    long own = session.isLong() ? 0 : steps.greatestDrawnKey(keyed.table());
    if (own < 0) {
      // Replay this transaction's writes to the table, so that the greatest key can be read from
      // the table.
      session.replay(steps.neededBy(List.of(), steps.count(), Set.of(keyed.table())));
    }
    List<StatementCommand> drawn = keyed.draw(context.keys, locks.owner(), writer(), own);
    StepRanges ranges =
        keyed.firstKey() == 0 ? withoutKeys : new StepRanges(drawn, step.ranges().ranges());
    StepResult result =
        runValidated(new NewStep(ranges, step.bytes(), false, step.large(), step.cost()));
    if (result.seen() != null && keyed.firstKey() != 0) {
      ExecutedStep taken = steps.list().get(steps.count() - 1);
      taken.keyedTable = keyed.table();
      taken.lastKey = keyed.firstKey() + drawn.get(0).call().parameterRows().size() - 1;
    }
    return result;
  }

  StepResult run(NewStep step)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException {
    session.validate();
    return runValidated(step);
  }

  private StepResult runValidated(NewStep step)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException {
    StepRanges ranges = step.ranges();
    List<KeyRange> reads = ranges.reads();
    BitSet needs = prepare(ranges, reads);
    List<KeyRange> observed =
        ranges.returnsRows() ? steps.tableEnds(session.isLong() ? null : needs, reads) : List.of();
    if (!session.isLong() && ranges.canCapture()) {
      return runAndLock(step, reads, needs, observed);
    }
    List<KeyRange> changes = ranges.coarseChanges();
    if (ranges.writes()) {
      locks.noteIntent(changes);
      locks.lockWrite(reads, changes, observed);
    } else {
      reads = ranges.needsLookups() && !session.isLong() ? ranges.reads(writer()) : reads;
      locks.lockReads(ContentionPolicy.shapeOf(step.statements().get(0).call().sql()), reads);
      locks.lockWrite(List.of(), List.of(), observed);
    }
    Run run = execute(step);
    if (run.step == null) {
      return run.toResult();
    }
    ExecutedStep taken =
        new ExecutedStep(run.step, steps.nextStatement(), ranges, concat(reads, observed));
    taken.changes = changes;
    if (run.hasCountedRows()) {
      locks.pinChanges(changes, ranges.appendedTables());
    }
    return add(taken, needs, step, run, true);
  }

  private StepResult runAndLock(
      NewStep step, List<KeyRange> reads, BitSet needs, List<KeyRange> observed)
      throws SQLException, TransactionAbortedException, Interrupted, LockWaitException {
    StateConnection connection = context.writer.connection();
    ChangeCapture capture = writer().capture();
    StepRanges ranges = step.ranges();
    boolean inPlace = true;
    try {
      capture.begin(ranges.ranges().get(0), ranges.parameterRows());
      // The write may have to be undone. Set a savepoint only if the SQLite transaction holds
      // earlier work to preserve; otherwise a full rollback is cheaper.
      boolean hasSavepoint = session.holdsAnyStep();
      if (hasSavepoint) {
        connection.savepoint();
      }
      SessionValues before = session.script().values();
      Run run = execute(step);
      ExecutedStep taken =
          run.step == null
              ? null
              : new ExecutedStep(run.step, steps.nextStatement(), ranges, reads);
      boolean succeeded = taken != null && run.result instanceof CommandResult.Executed;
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
        session.beginAnew();
      }
      if (taken == null) {
        return run.toResult();
      }
      if (succeeded) {
        ChangeCapture.Effects effects = capture.finish(!inPlace);
        taken.renew(effects);
        if (effects.rowCount() > SHORT_ROWS_MAX) {
          session.noteCostly();
        }
      }
      lock(taken, ranges.returnsRows() ? concat(observed, taken.tableEnds) : observed);
      taken.reads = concat(taken.reads, observed);
      return add(taken, needs, step, run, inPlace);
    } finally {
      capture.abort();
    }
  }

  private void lock(ExecutedStep taken, List<KeyRange> observed)
      throws SQLException, LockWaitException {
    locks.noteIntent(taken.changes);
    try {
      locks.lockWrite(taken.reads, taken.changes, observed);
    } catch (LockWaitException e) {
      context.writer.rollback();
      throw e;
    }
    locks.pinChanges(taken.changes, taken.ranges.appendedTables());
  }

  /**
   * Runs a request and records it in the transaction. The caller has already taken the locks and
   * replayed the earlier requests on which it depends.
   *
   * @param ranges null if {@code reads} was not derived from the request's SQL
   */
  StepResult runLocked(NewStep step, StepRanges ranges, List<KeyRange> reads, BitSet needs)
      throws SQLException, TransactionAbortedException, Interrupted {
    Run run = execute(step);
    return run.step == null
        ? run.toResult()
        : add(
            new ExecutedStep(run.step, steps.nextStatement(), ranges, reads),
            needs,
            step,
            run,
            true);
  }

  /**
   * The result of running the statements of one request.
   *
   * @param step null if the statements were rolled back and are not recorded
   */
  private record Run(
      CommandResult result, Step step, int statementsRun, long operations, long cpuNanos) {
    StepResult toResult() {
      return new StepResult(result, step == null ? null : step.seen());
    }

    boolean hasCountedRows() {
      return result instanceof CommandResult.Executed executed
          && (executed.results().stream()
              .flatMapToLong(each -> Arrays.stream(each.updateCounts()))
              .anyMatch(count -> count > 0));
    }
  }

  private Run execute(NewStep step) throws SQLException, TransactionAbortedException, Interrupted {
    context.counters.count(Event.WRITER_STEP);
    ScriptRunner runner = context.writer.runner();
    ScriptContext script = session.script();
    long began = ProcessorTime.nanos();
    while (true) {
      List<StatementCommand> statements = step.large().form(step.statements());
      script.setStatementsRun(steps.nextStatement());
      numbers.beforeStep(runner, statements);
      runner.sendRowsTo(step.large().sink());
      CommandResult result;
      try {
        result =
            step.cost()
                .valueLimit()
                .run(
                    writer(),
                    statements,
                    () -> runner.runStep(statements, script, limits.resultBytesMax()));
      } finally {
        runner.sendRowsTo(RowSink.NOWHERE);
      }
      boolean lacked = numbers.lacked(runner);
      if (lacked || !step.large().turnsOutLarge(statements, result)) {
        Step taken =
            !lacked && step.counts(result, limits)
                ? new Step(statements, runner.digestOf(result))
                : null;
        return new Run(
            result,
            taken,
            script.statementsRun(),
            runner.stepOperations(),
            ProcessorTime.nanos() - began);
      }
    }
  }

  private StepResult add(ExecutedStep taken, BitSet needs, NewStep step, Run run, boolean inPlace) {
    taken.needs = needs;
    taken.operations = run.operations;
    steps.add(taken, step.bytes(), run.statementsRun, run.cpuNanos);
    if (inPlace) {
      session.ranLastStep();
    }
    return run.toResult();
  }

  private static List<KeyRange> concat(List<KeyRange> some, List<KeyRange> others) {
    return others.isEmpty() ? some : Stream.concat(some.stream(), others.stream()).toList();
  }
}
