package dev.lockstep.server.transaction.forupdate;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.PartObserver;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.transaction.locking.TransactionLocks;
import dev.lockstep.server.transaction.range.SkippingPart;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.LargeResult;
import dev.lockstep.server.transaction.script.NewStep;
import dev.lockstep.server.transaction.script.RowChoice;
import dev.lockstep.server.transaction.script.ScriptSize;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.script.StepOutcome.RowLocked;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.RowLockedException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.workspace.WriterStep;
import dev.lockstep.server.transaction.workspace.WriterWorkspace;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs a step whose routines have FOR UPDATE, in the order of a {@link LockingStep}: a trial run
 * finds the keys of the rows, then they are locked, and then the step runs. For that last run, each
 * statement with SKIP LOCKED is restricted to the rows found, so that replicas take the same ones.
 *
 * <p>The caller holds the write connection's lock. Confined to one thread.
 */
public final class LockingCall {
  private final TransactionLocks locks;
  private final Map<String, RowLock> clauses;
  private final Function<RowLock, RowFinder> finders;
  private final RowChoice choice;

  /**
   * Prepares the step.
   *
   * @param clauses the row locks of the routines' statements, by their SQL
   */
  public LockingCall(
      TransactionLocks locks,
      Map<String, RowLock> clauses,
      Function<RowLock, RowFinder> finders,
      RowChoice choice) {
    this.locks = locks;
    this.clauses = clauses;
    this.finders = finders;
    this.choice = choice;
  }

  /** Runs the step in a workspace by {@code last}, once its rows are locked. */
  public StepOutcome run(WriterWorkspace workspace, NewStep step, WriterStep last)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException {
    List<RoutineLock> all = new ArrayList<>();
    Map<String, String> tried = new HashMap<>();
    for (Map.Entry<String, RowLock> clause : clauses.entrySet()) {
      RowLock lock = clause.getValue();
      RoutineLock each = new RoutineLock(clause.getKey(), lock, finders.apply(lock), choice);
      all.add(each);
      tried.put(each.sql, each.triedSql);
    }
    NewStep trial = rewritten(step, tried, Map.of(), new LargeResult(null));
    if (trial == null) {
      return ScriptSize.tooLarge("too many rows are locked for SKIP LOCKED to pass them");
    }
    Search search = new Search(all);
    workspace.prepare(step.ranges(), step.ranges().reads());
    workspace.tryOut(trial, search);
    if (!search.isComplete) {
      // Certification protects the rows without locks, but it cannot refuse or skip locked ones.
      locks.rows.claim(step.ranges().reads());
      return all.stream().allMatch(each -> each.lock.whenTaken() == RowLock.WhenTaken.WAIT)
          ? last.runIn(workspace, step)
          : ScriptSize.tooLarge("a statement locks at most " + RowFinder.ROWS_MAX + " rows");
    }
    try {
      lock(all);
    } catch (RowLockedException e) {
      return new RowLocked(e);
    }
    NewStep restricted = restricted(step, all.stream().filter(RoutineLock::skips).toList());
    return restricted == null
        ? ScriptSize.tooLarge("SKIP LOCKED has found too many rows; give it a LIMIT")
        : last.runIn(workspace, restricted);
  }

  /**
   * Takes the locks that may have to wait first, so that a waiting call holds no rows of others.
   */
  private void lock(List<RoutineLock> all) throws LockWaitException, RowLockedException {
    all.sort(Comparator.comparing(each -> each.lock.whenTaken()));
    for (RoutineLock each : all) {
      List<Lock> rows = each.rows();
      boolean takesRanges = !each.lock.isShared() && rows.size() <= LockingStep.ROW_RANGES_MAX;
      locks.lockRows(
          rows,
          takesRanges ? rows.stream().map(Lock::range).toList() : List.of(),
          each.lock.whenTaken());
    }
  }

  /** Returns the step for the last run, and notes the choice of rows for a later leader. */
  private NewStep restricted(NewStep step, List<RoutineLock> skipping) {
    Map<String, String> texts = new HashMap<>();
    Map<String, SkippingPart> parts = new HashMap<>();
    Map<String, List<Object>> chosen = new HashMap<>();
    for (RoutineLock each : skipping) {
      Map<String, List<Object>> keys = each.keys();
      String sql = keys == null ? each.triedSql : each.sqlAmong(keys);
      texts.put(each.sql, sql);
      parts.put(
          sql, keys == null ? new SkippingPart(each.sql, Set.of(), List.of()) : each.restricted());
      if (keys != null) {
        keys.forEach((table, found) -> chosen.merge(table, found, LockingCall::union));
      }
    }
    if (skipping.stream().allMatch(each -> each.keys() != null)) {
      choice.make(chosen);
    }
    return rewritten(step, texts, parts, step.large());
  }

  private static List<Object> union(List<Object> some, List<Object> others) {
    return Stream.concat(some.stream(), others.stream()).distinct().toList();
  }

  /** Replaces statements in the step's programs. Returns null if a program becomes too long. */
  static NewStep rewritten(
      NewStep step, Map<String, String> texts, Map<String, SkippingPart> parts, LargeResult large) {
    List<StatementCommand> statements = new ArrayList<>();
    int bytes = step.bytes();
    for (StatementCommand statement : step.statements()) {
      String sql = statement.call().sql();
      if (statement.isProgram() && !texts.isEmpty()) {
        sql =
            RoutineProgram.parse(sql)
                .mapSql(part ->
                    part.with(texts.getOrDefault(part.text(), part.text()), part.arguments()))
                .text();
      }
      if (!LockingStep.fits(sql)) {
        return null;
      }
      bytes += sql.length() - statement.call().sql().length();
      statements.add(statement.withCall(new StatementCall(sql, statement.call().parameterRows())));
    }
    return new NewStep(
        new StepRanges(statements, step.ranges().ranges(), parts),
        bytes,
        false,
        large,
        step.cost());
  }

  /** Asks for the keys of the rows before each execution of a statement with FOR UPDATE. */
  private static final class Search implements PartObserver {
    private final Map<String, RoutineLock> bySql = new HashMap<>();
    private RoutineLock current;

    /** Whether each query for keys has been answered within the limits. */
    boolean isComplete = true;

    Search(List<RoutineLock> all) {
      all.forEach(each -> bySql.put(each.triedSql, each));
    }

    @Override
    public StatementCommand preview(StatementCommand part) {
      current = isComplete ? bySql.get(part.call().sql()) : null;
      if (current == null) {
        return null;
      }
      isComplete = false;
      return current.keyQueryOf(part);
    }

    @Override
    public void previewed(StatementResult.RowSet keys) throws SQLException {
      isComplete = keys == null || current.add(keys);
    }
  }
}
