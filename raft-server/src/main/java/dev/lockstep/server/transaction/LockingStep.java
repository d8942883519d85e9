package dev.lockstep.server.transaction;

import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.Dissolved;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.Script;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.execute.StatementRefused;
import dev.lockstep.server.execute.StepResult;
import dev.lockstep.sql.RowLock;
import dev.lockstep.sql.RowLock.WhenTaken;
import dev.lockstep.sql.rows.Footprint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A query with FOR UPDATE as a step of a transaction: finds out which rows it returns, takes them,
 * and runs it then. Nothing comes between, since the caller has the writer.
 */
final class LockingStep {
  /** A query of more rows does not name them: its text would be too long. */
  private static final int NAMED_ROWS_MAX = 1_000;

  private final TransactionRegistry registry;
  private final ProvisionalTransaction transaction;
  private final StatementCommand query;
  private final RowLock lock;
  private final Footprint late;

  LockingStep(
      TransactionRegistry registry,
      ProvisionalTransaction transaction,
      StatementCommand query,
      RowLock lock,
      Footprint late) {
    this.registry = registry;
    this.transaction = transaction;
    this.query = query;
    this.lock = lock;
    this.late = late;
  }

  /** Runs the query itself. */
  interface Step {
    StepResult run(ScriptRunner runner, Script script, List<StatementCommand> statements)
        throws Dissolved, Interrupted;
  }

  /** How it has ended on the writer: with one of these. */
  private record End(StepResult result, RowTakenException taken, TransactionLostException lost) {}

  StepResult run(WriterRun writer, WriterRun.Wish wish, Step step)
      throws WriterRun.GivenUp, RowTakenException, TransactionLostException {
    End end = writer.run((runner, script) -> attempt(runner, script, step), wish);
    if (end.lost() != null) {
      throw end.lost();
    }
    if (end.taken() != null) {
      throw end.taken();
    }
    return end.result();
  }

  private End attempt(ScriptRunner runner, Script script, Step step) throws Dissolved, Interrupted {
    try {
      return new End(lockAndRun(runner, script, step), null, null);
    } catch (RowTakenException e) {
      return new End(null, e, null);
    } catch (TransactionLostException e) {
      return new End(null, null, e);
    }
  }

  private StepResult lockAndRun(ScriptRunner runner, Script script, Step step)
      throws Dissolved, Interrupted, RowTakenException, TransactionLostException {
    lockChangesOfOthers(runner, script);
    Map<String, List<Object>> skipped =
        lock.whenTaken() == WhenTaken.SKIP
            ? registry.locking().rowsOfOthers(transaction)
            : Map.of();
    CommandResult keys = runner.runStep(List.of(withText(lock.withKeys(skipped))), script.aside());
    if (keys instanceof CommandResult.Failed failed
        && failed.sqlState().equals(StatementRefused.TOO_LARGE)) {
      // The query alone might just have room, and would lock nothing.
      return new StepResult(keys, null);
    }
    // If it fails otherwise, the query itself does, and says why.
    if (keys instanceof CommandResult.Executed executed) {
      List<RowLocks.Row> rows = rows(executed.results().get(0).rows());
      if (rows.size() > RowLocks.ROWS_MAX) {
        return new StepResult(
            new CommandResult.Failed(
                CommandResult.Cause.STATEMENT,
                "54000",
                "a statement locks at most " + RowLocks.ROWS_MAX + " rows"),
            null);
      }
      RowTakenException taken =
          registry.locking().takeRows(transaction, rows, lock.whenTaken() == WhenTaken.WAIT);
      if (taken != null) {
        throw taken;
      }
      if (lock.whenTaken() == WhenTaken.FAIL) {
        registry.claimDrawn(transaction, late);
      }
      String named = lock.whenTaken() == WhenTaken.SKIP ? queryOf(rows) : null;
      if (named != null) {
        return step.run(runner, script, List.of(withText(named)));
      }
    }
    return step.run(
        runner, script, List.of(skipped.isEmpty() ? query : withText(lock.query(skipped))));
  }

  private void lockChangesOfOthers(ScriptRunner runner, Script script)
      throws Dissolved, Interrupted {
    for (ProvisionalTransaction other : registry.locking().changingBeside(transaction)) {
      for (RowLock.Key key : lock.keys()) {
        registry
            .locking()
            .takeChanged(other, other.claims.changed.findNew(other.steps(), key, runner, script));
      }
    }
  }

  /**
   * SKIP LOCKED promises no particular rows, so a job that comes later is no conflict.
   *
   * @return null if the rows cannot be named. A row that the transaction has inserted may have
   *     another rowid when its steps run again
   */
  private String queryOf(List<RowLocks.Row> rows) {
    if (rows.size() > NAMED_ROWS_MAX
        || transaction.mayHaveInserted()
        || rows.stream().anyMatch(row -> isDamagedText(row.key()))) {
      return null;
    }
    Map<String, List<Object>> found = new HashMap<>();
    lock.keys().forEach(key -> found.put(key.table(), new ArrayList<>()));
    rows.forEach(row -> found.get(row.table()).add(row.key()));
    return lock.queryOf(found);
  }

  /** Bytes that are not UTF-8 were replaced, and no literal finds them again. */
  private static boolean isDamagedText(Object key) {
    return key instanceof String text && text.indexOf('\uFFFD') >= 0;
  }

  private StatementCommand withText(String sql) {
    return query.withCall(new StatementCall(sql, query.call().parameterRows()));
  }

  /** The keys are the last columns. */
  private List<RowLocks.Row> rows(StatementResult.RowSet set) {
    List<RowLocks.Row> rows = new ArrayList<>();
    int columns = set.columns().size();
    int first = columns - lock.keys().size();
    RowReader row = new RowReader(set.batch(), columns);
    while (row.next()) {
      for (int i = first; i < columns; i++) {
        Object key = row.value(i);
        if (key != null) {
          rows.add(new RowLocks.Row(lock.keys().get(i - first).table(), key));
        }
      }
    }
    return rows;
  }
}
