package dev.lockstep.server.transaction.forupdate;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.StatementRefused;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.transaction.locking.TransactionLocks;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.script.NewStep;
import dev.lockstep.server.transaction.script.RowChoice;
import dev.lockstep.server.transaction.script.ScriptSize;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.script.StepOutcome.RowLocked;
import dev.lockstep.server.transaction.script.StepOutcome.Unrecorded;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.RowLockedException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.workspace.WriterSession;
import dev.lockstep.server.transaction.workspace.WriterWorkspace;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.pipeline.statement.RowLock.WhenTaken;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs a query with FOR UPDATE or FOR SHARE: finds the keys of the matching rows, locks them, and
 * then runs the query. No other write can intervene, because the caller holds the write
 * connection's lock. Each instance is used once, by one thread.
 */
public final class LockingStep {
  /**
   * The maximum number of rows for which a FOR UPDATE query takes one range lock per row. With more
   * rows, the query locks the key ranges that it searched instead.
   */
  static final int ROW_RANGES_MAX = 128;

  private final ExecutedSteps steps;
  private final TransactionLocks locks;
  private final WriterSession session;
  private final RowLock lock;
  private final RowFinder finder;

  public LockingStep(
      TransactionContext context,
      ExecutedSteps steps,
      TransactionLocks locks,
      WriterSession session,
      RowLock lock) {
    this.steps = steps;
    this.locks = locks;
    this.session = session;
    this.lock = lock;
    this.finder = new RowFinder(context, steps, locks, session, lock, Set.of());
  }

  /** See {@link RowFinder#loadTables}. */
  public void loadTables() throws SQLException {
    finder.loadTables();
  }

  public StepOutcome run(WriterWorkspace workspace, NewStep step, RowChoice choice)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException {
    BitSet needs = workspace.prepare(step.ranges(), step.ranges().reads());
    List<KeyRange> reads = step.ranges().reads(session.writer());
    boolean skips = lock.whenTaken() == WhenTaken.SKIP;
    Map<String, Set<Object>> skipped =
        skips && !choice.isMade() ? finder.lockedByOthers() : Map.of();
    String keyQuery =
        skips && choice.isMade()
            ? lock.withKeysAmong(choice.keysByTable())
            : lock.withKeys(skipped);
    if (!fits(keyQuery)) {
      return ScriptSize.tooLarge("too many rows are locked for SKIP LOCKED to pass them");
    }
    session.script().setStatementsRun(steps.nextStatement());
    CommandResult keys = session.runAside(withText(step, keyQuery).statements());
    if (keys instanceof CommandResult.Failed failed
        && failed.sqlState().equals(StatementRefused.TOO_LARGE)) {
      // The internal query that finds the rows to lock has exceeded the size limit. Fail now. The
      // client's query returns fewer columns, so it might succeed without any row being locked.
      return new Unrecorded(keys);
    }
    // If the query for the row keys failed for another reason, lock no rows. The client's query
    // will fail too, and report the error.
    List<Lock> rows =
        keys instanceof CommandResult.Executed executed
            ? finder.rowsOf(executed.results().get(0).rows())
            : List.of();
    if (rows == null) {
      return ScriptSize.tooLarge("a statement locks at most " + RowFinder.ROWS_MAX + " rows");
    }
    List<KeyRange> rowRanges =
        rows.size() > ROW_RANGES_MAX ? reads : rows.stream().map(Lock::range).toList();
    boolean relies = session.form.listsRows();
    try {
      // With SKIP LOCKED, lock only the rows found and not the ranges searched. The query promises
      // no particular rows, so a row inserted later is not a conflict. Nor is it if the
      // transaction relies on its row locks.
      List<KeyRange> guarded =
          skips || relies ? rowRanges : Stream.concat(reads.stream(), rowRanges.stream()).toList();
      locks.lockRows(rows, lock.isShared() ? List.of() : guarded, lock.whenTaken());
    } catch (RowLockedException e) {
      return new RowLocked(e);
    }
    Map<String, List<Object>> found =
        skips && keys instanceof CommandResult.Executed ? finder.keysOf(rows) : null;
    String named = found == null ? null : lock.queryOf(found);
    if (named != null && fits(named)) {
      choice.make(found);
      Stream<KeyRange> others =
          reads.stream()
              .filter(range ->
                  lock.keys().stream().noneMatch(key -> key.table().equals(range.table())));
      return workspace.runLocked(
          withText(step, named), null, Stream.concat(rowRanges.stream(), others).toList(), needs);
    }
    NewStep query = skipped.isEmpty() ? step : withText(step, lock.query(skipped));
    return workspace.runLocked(query, step.ranges(), reads, needs);
  }

  static boolean fits(String sql) {
    return sql.getBytes(StandardCharsets.UTF_8).length <= Limits.SQL_BYTES_MAX;
  }

  private static NewStep withText(NewStep step, String sql) {
    StatementCommand query = step.statements().get(0);
    List<StatementCommand> statements =
        List.of(query.withCall(new StatementCall(sql, query.call().parameterRows())));
    return new NewStep(
        new StepRanges(statements, step.ranges().ranges()),
        step.bytes() + sql.length(),
        false,
        step.large(),
        step.cost());
  }
}
