package dev.lockstep.server.transaction;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.RowSink;
import dev.lockstep.server.execute.StepResult;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.keys.KeyedStep;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.rows.StatementRanges;
import dev.lockstep.sql.statement.RowLock;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;

/**
 * Runs the statements of an {@link ActiveTransaction}, with one method for each kind of request. A
 * step is first admitted and checked against the size limits; {@link StepRouter} then decides where
 * it runs. Confined to the thread that runs the transaction.
 */
public final class TransactionStatements {
  private static final StepResult CANCELLED =
      new StepResult(
          new Failed(
              Cause.STATEMENT, SqlState.QUERY_CANCELED.code(), "the statement was cancelled"),
          null);

  private final TransactionContext context;
  private final TransactionState state;
  private final ExecutedSteps steps;
  private final TransactionLocks locks;
  private final LongWork longWork;
  private final WriterSession session;
  private final StepExecutor executor;
  private final RetryPriority priority;
  private final StepRouter router;
  private final Committer committer;
  private final EmptySavepoints savepoints;

  /**
   * Supplies the destination for result rows that do not fit in one response; null unless results
   * of unlimited size are enabled.
   */
  private Supplier<RowSink> sinks;

  private StepCost cost = StepCost.NONE;

  TransactionStatements(
      TransactionContext context,
      TransactionState state,
      ExecutedSteps steps,
      TransactionLocks locks,
      LongWork longWork,
      WriterSession session,
      StepExecutor executor,
      RetryPriority priority,
      StepRouter router,
      Committer committer) {
    this.context = context;
    this.state = state;
    this.steps = steps;
    this.locks = locks;
    this.longWork = longWork;
    this.session = session;
    this.executor = executor;
    this.priority = priority;
    this.router = router;
    this.committer = committer;
    this.savepoints = new EmptySavepoints(steps);
  }

  /** Records the estimated cost of the statements that the transaction will run next. */
  public void expect(StepCost next) {
    cost = next;
    committer.note(next);
    if (next.mayHang()) {
      longWork.noteMayHang();
    }
  }

  void endRequest() {
    steps.translations.forgetPlanned();
    cost = StepCost.NONE;
  }

  /**
   * Enables results that are too large for one response, for requests with a single statement. The
   * rows of such a result are written to a {@code RowSink}, and only the column descriptions are
   * returned. Has no effect if the transaction's result size limit is below the maximum. Call
   * before the first request.
   *
   * @param sinks returns the sink for the current request's rows; called once per oversized result.
   *     If it returns null, the request fails as too large
   */
  public void allowAnySize(Supplier<RowSink> sinks) {
    if (steps.limits.resultBytesMax() == TransactionLimits.RESULT_BYTES_MAX) {
      this.sinks = sinks;
    }
  }

  /**
   * Whether the transaction could run entirely on a read-only snapshot: both these statements and
   * all of its earlier ones are queries without FOR UPDATE, or savepoints.
   */
  public boolean mayGoToSnapshot(List<StatementCommand> statements) {
    return steps.onlyPlainReads()
        && (StepRanges.arePlainQueries(statements) || savepoints.accepts(statements));
  }

  /**
   * Runs the statements of a step (one request of the transaction) atomically. If a statement
   * fails, the result holds the error and the transaction stays open.
   *
   * @throws TransactionLostException if data that the transaction read has changed, the transaction
   *     has timed out, or this node is no longer the leader
   */
  public StepResult step(List<StatementCommand> statements)
      throws TransactionLostException, LockWaitException {
    if (savepoints.accepts(statements)) {
      // Skip admission, so that the first statement on data decides the transaction's profile.
      state.check();
      return stepIfItFits(statements, false, savepoints::record);
    }
    return step(statements, false, router::run);
  }

  /**
   * Runs a query that is expected to fail, for example because a table is missing. A failure is
   * recorded in the transaction, so that the commit can check that the error still occurs. A
   * successful query is not recorded.
   */
  public StepResult stepIfFailing(List<StatementCommand> query)
      throws TransactionLostException, LockWaitException {
    return step(query, true, router::run);
  }

  /**
   * Runs an INSERT as the transaction's next request. The leader allocates the generated keys
   * instead of SQLite, so that concurrent transactions get different keys.
   */
  public StepResult step(KeyedStep insert) throws TransactionLostException, LockWaitException {
    state.check();
    // The profile must not depend on whether the INSERT draws its key.
    locks.admit(insert.withoutKeys().get(0).call().sql());
    return stepIfItFits(
        insert.atItsLargest(),
        false,
        step -> {
          StepRanges withoutKeys = rangesOf(insert.withoutKeys());
          return router.onWriter(step, () -> executor.runKeyed(step, insert, withoutKeys));
        });
  }

  /**
   * Runs a FOR UPDATE query as the transaction's next request, and locks the rows that it returns.
   *
   * @throws RowLockedException if another transaction has locked one of the rows; the query is then
   *     not recorded in the transaction
   */
  public StepResult stepLocking(StatementCommand query, RowLock lock, RowChoice choice)
      throws TransactionLostException, LockWaitException, RowLockedException {
    priority.noteWrite();
    LockingStep locking = new LockingStep(context, steps, locks, session, executor, lock);
    StepResult result;
    try {
      result =
          step(
              List.of(query),
              false,
              step -> {
                locking.loadTables();
                NewStep small =
                    new NewStep(step.ranges(), step.bytes(), false, new LargeResult(null), cost);
                return router.onWriter(step, () -> locking.run(small, choice));
              });
    } catch (LockWaitException wait) {
      throw wait.withTimeout(lock.timeoutMillis());
    }
    if (locking.conflict != null) {
      throw locking.conflict;
    }
    if (result.seen() != null) {
      steps.noteLocking();
    }
    return result;
  }

  /**
   * Keeps the query that has just run out of the commit's log entry, because replicas might get a
   * different result for it. Only the leader then validates the query. See {@link LeaderSteps}.
   */
  public void keepLastStepFromReplicas() {
    committer.leaderSteps().add(steps.count() - 1);
  }

  /**
   * Takes back the query that has just run, whose result the client must not have seen. Its locks
   * stay.
   */
  public void forgetLastQuery() {
    steps.removeLastQuery();
    session.invalidate();
  }

  private interface Runner {
    StepResult run(NewStep step)
        throws TransactionLostException, LockWaitException, Interrupted, SQLException;
  }

  private StepResult step(List<StatementCommand> statements, boolean ifFailing, Runner runner)
      throws TransactionLostException, LockWaitException {
    state.check();
    locks.admit(statements.get(0).call().sql());
    return stepIfItFits(statements, ifFailing, runner);
  }

  private StepResult stepIfItFits(
      List<StatementCommand> statements, boolean ifFailing, Runner runner)
      throws TransactionLostException, LockWaitException {
    int bytes;
    try {
      bytes = ExecutedSteps.bytesOf(new Step(statements, Digest.ZERO));
    } catch (ProtocolException e) {
      return new StepResult(
          ExecutedSteps.tooLarge("the request is too large: " + e.getMessage()), null);
    }
    Failed refusal = steps.admit(bytes);
    if (refusal != null) {
      return new StepResult(refusal, null);
    }
    try {
      return runner.run(
          new NewStep(rangesOf(statements), bytes, ifFailing, new LargeResult(sinks), cost));
    } catch (Interrupted e) {
      state.check();
      return CANCELLED;
    } catch (SQLException e) {
      throw state.lose(e);
    }
  }

  private StepRanges rangesOf(List<StatementCommand> statements) throws SQLException {
    // The analyzer sees only the committed schema. After DDL in this transaction, treat the key
    // ranges as unknown.
    return StepRanges.of(
        statements, steps.definesSchema() ? sql -> StatementRanges.OPAQUE : context::rangesOf);
  }

  /**
   * Runs a query whose result may differ between nodes, for example because it shows SQLite's page
   * numbers. The query sees the transaction's writes. It does not become part of the transaction,
   * so the commit does not validate its result.
   */
  public CommandResult ask(List<StatementCommand> query)
      throws TransactionLostException, LockWaitException {
    locks.admit(query.get(0).call().sql());
    try {
      return inOwnState(query, () -> session.runAside(query));
    } catch (Interrupted e) {
      return CANCELLED.result();
    }
  }

  /** Runs {@code work} on the write connection, with all of this transaction's writes visible. */
  <T> T inOwnState(List<StatementCommand> statements, WriterSession.Work<T> work)
      throws TransactionLostException, LockWaitException, Interrupted {
    state.check();
    return router.inOwnState(statements, work);
  }

  /**
   * Runs an autocommit write inside this transaction, to check that the write finishes before it is
   * proposed to the log. Other writes are kept out of the log meanwhile. Takes no row locks.
   *
   * @param schemaVersion the version under which the write was analysed
   * @param finalForm supplies the statements to run, once other writes are kept out
   */
  CommandResult tryOut(
      List<StatementCommand> write, int schemaVersion, Supplier<List<StatementCommand>> finalForm)
      throws TransactionLostException, LockWaitException {
    locks.admit(write.get(0).call().sql());
    longWork.noteAutocommit();
    session.becomeLong();
    session.analysedUnder(schemaVersion);
    try {
      committer.holdLog(write);
      NewStep step =
          new NewStep(
              StepRanges.of(finalForm.get(), sql -> StatementRanges.OPAQUE),
              0,
              false,
              new LargeResult(null),
              cost);
      return session.run(
          write,
          () -> {
            committer.beginTrial();
            session.validate();
            return executor.runLocked(step, step.ranges(), List.of(), new BitSet(0)).result();
          });
    } catch (Interrupted e) {
      state.check();
      return CANCELLED.result();
    } catch (SQLException e) {
      throw state.lose(e);
    }
  }
}
