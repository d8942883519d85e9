package dev.lockstep.server.execute;

import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.access.Ownership;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.ReservedNumbers;
import dev.lockstep.sql.runtime.stored.TemporaryObjects;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Runs a list of statements atomically on the write connection, inside a SQLite transaction that
 * the caller has opened. The same code runs autocommit commands, the requests of open transactions,
 * and the replay of those requests when a commit is applied.
 *
 * <p>This class owns the savepoint, and hands each statement to the runner for its kind.
 */
public final class ScriptRunner {
  /** The initial value of {@code numbers}: no sequence values are reserved. */
  private static final StepNumbers NO_NUMBERS = new StepNumbers(List.of());

  private final StateConnection connection;
  private final StatementRunner statements;
  private final ChangeRunner changes;
  private final DefinitionRunner definitions;
  private final ScriptFailures failures;
  private final StepDigest digest = new StepDigest();
  private long stepOperations;

  /**
   * The values that were reserved for the {@code nextval()} calls of the current request. They stay
   * here until the next request starts.
   */
  private StepNumbers numbers = NO_NUMBERS;

  /**
   * Accepts the names of the sequences from which the transaction's next request may take more
   * values than were reserved for it. Null stands for all sequences.
   */
  private Predicate<String> nextMayTake;

  /** Whether the running write has no savepoint, because its failure ends the whole attempt. */
  private boolean omitsSavepoint;

  public ScriptRunner(StateConnection connection, DiskSpace room) {
    this.connection = connection;
    this.statements = new StatementRunner(connection.writer(), connection);
    this.changes = new ChangeRunner(connection, statements);
    this.definitions = new DefinitionRunner(connection, statements, changes);
    this.failures = new ScriptFailures(connection, room);
  }

  /**
   * Runs the statements of a command.
   *
   * @param resultBytesMax the maximum size of the returned rows
   * @throws TransactionAbortedException if the open SQLite transaction has become unusable; the
   *     exception carries the command's result
   * @throws Interrupted if {@link #requestStop} stopped the run
   * @throws ReplicaFault if the failure is specific to this node
   */
  public CommandResult runCommand(
      List<StatementCommand> list, ScriptContext script, int resultBytesMax)
      throws TransactionAbortedException, Interrupted {
    Failed refusal = refuse(list, Kind.SAVEPOINT);
    if (refusal != null) {
      return refusal;
    }
    boolean savepoint =
        (list.get(0).kind() == Kind.CHANGE && connection.hasAgreedOn(FirstFormat.ATOMIC_WRITES))
            || list.size() > 1
            || list.get(0).call().parameterRows().size() > 1
            || list.get(0).rows() != Rows.NONE
            || list.get(0).isProgram()
            // DDL needs a savepoint, because later checks may reject it after SQLite has run it.
            || list.get(0).kind() == Kind.DEFINITION;
    return run(list, script, savepoint, resultBytesMax, null, /* commits= */ true);
  }

  /**
   * Atomically runs the statements of one client request within a transaction, with the default
   * limit on the result size. Throws the same exceptions as {@link #runCommand}.
   */
  public CommandResult runStep(List<StatementCommand> list, ScriptContext script)
      throws TransactionAbortedException, Interrupted {
    return runStep(list, script, TransactionLimits.RESULT_BYTES_MAX);
  }

  /**
   * Runs the statements of one client request within a transaction, and fails if the returned rows
   * exceed {@code resultBytesMax}.
   *
   * <p>If a request fails on a limit below the default, the caller must leave it out of the
   * transaction's log entry. Replicas replay requests with the default limit, so they could get a
   * different result and reject the commit.
   */
  public CommandResult runStep(
      List<StatementCommand> list, ScriptContext script, int resultBytesMax)
      throws TransactionAbortedException, Interrupted {
    Predicate<String> mayTake = nextMayTake;
    nextMayTake = null;
    numbers = NO_NUMBERS;
    Kind kind = list.get(0).kind();
    boolean alone = list.size() == 1;
    if (!alone || kind != Kind.SAVEPOINT) {
      Failed refusal = refuse(list, Kind.SAVEPOINT);
      if (refusal != null) {
        return refusal;
      }
    } else if (namesReservedSavepoint(list.get(0))) {
      return new Failed(
          Cause.STATEMENT,
          SqlState.RESERVED_NAME.code(),
          "savepoint names with sqlite_lockstep_ are reserved");
    }
    boolean savepoint =
        !omitsSavepoint
            && (!alone
                || list.get(0).isProgram()
                || (kind != Kind.SAVEPOINT && kind != Kind.QUERY));
    long before = connection.writer().operations();
    try {
      return run(list, script, savepoint, resultBytesMax, mayTake, /* commits= */ false);
    } finally {
      stepOperations = connection.writer().operations() - before;
    }
  }

  /** Whether a savepoint statement must be refused, because it could name an internal savepoint. */
  public static boolean namesReservedSavepoint(StatementCommand savepoint) {
    return savepoint.call().sql().toLowerCase(Locale.ROOT).contains("sqlite_lockstep_");
  }

  /**
   * Makes the transaction's next request fail if its {@code nextval()} calls need more values than
   * were reserved for it. Replicas do not apply this restriction, so the caller must leave a
   * request that fails this way out of the commit's log entry.
   *
   * @param sequences accepts the names of the sequences that are exempt from the restriction
   */
  public void limitNextStep(Predicate<String> sequences) {
    nextMayTake = sequences;
  }

  /**
   * Returns, for each sequence, how many more values the transaction's last request needed than
   * were reserved for it.
   */
  public Map<String, Long> lackingNumbers() {
    return numbers.lacking();
  }

  /** Returns, for each table, the greatest serial key that the last request has drawn or given. */
  public Map<String, Long> greatestKeys() {
    return numbers.greatestKeys();
  }

  /**
   * Sets the destination for the rows of results that are streamed, because they may be too large
   * for memory.
   */
  public void sendRowsTo(RowSink sink) {
    statements.sendRowsTo(sink);
  }

  /**
   * Returns the number of SQLite bytecode operations that the transaction's last request executed,
   * whether or not it succeeded.
   */
  public long stepOperations() {
    return stepOperations;
  }

  /**
   * Re-executes a transaction's requests in order, until a result differs from the one that the
   * client originally saw.
   *
   * @param withSavepoints false if the caller will undo everything after a difference, and then
   *     call again with true. A write that fails then counts as a difference, even if it should
   *     fail
   * @return the index of the request whose result differs, or -1 if all results match
   * @throws TransactionAbortedException with a serialization failure if a request aborts the SQLite
   *     transaction, which its original execution cannot have done
   */
  public int firstDifference(List<Step> steps, ScriptContext script, boolean withSavepoints)
      throws TransactionAbortedException, Interrupted {
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      try {
        Digest found = digestOf(replay(step.statements(), script, withSavepoints));
        if (!found.equals(step.seen())) {
          script.setDifference(found);
          return i;
        }
      } catch (TransactionAbortedException e) {
        if (!withSavepoints && isPlainWrite(step.statements())) {
          return i;
        }
        throw new TransactionAbortedException(ScriptFailures.changed(i));
      }
    }
    return -1;
  }

  /** Runs a step whose errors no client will see. Without a savepoint, a failed write aborts. */
  CommandResult replay(List<StatementCommand> step, ScriptContext script, boolean withSavepoint)
      throws TransactionAbortedException, Interrupted {
    if (connection.writer().isStopRequested()) {
      throw new Interrupted();
    }
    script.isReplay = true;
    omitsSavepoint = !withSavepoint && isPlainWrite(step);
    try {
      return runStep(step, script);
    } finally {
      script.isReplay = false;
      omitsSavepoint = false;
    }
  }

  private static boolean isPlainWrite(List<StatementCommand> step) {
    return step.size() == 1 && step.get(0).kind() == Kind.CHANGE && !step.get(0).isProgram();
  }

  /**
   * Checks a transaction as a whole after its last request, and drops its temporary tables.
   *
   * @throws TransactionAbortedException if the transaction must be rolled back
   */
  public void checkCommit(ScriptContext script) throws SQLException, TransactionAbortedException {
    try {
      beforeCommit(script);
    } catch (StatementRefused e) {
      throw new TransactionAbortedException(
          new Failed(Cause.STATEMENT, e.sqlState(), e.getMessage()));
    } catch (SQLException e) {
      SqlFailure failure = SqlErrors.classify(e);
      if (!failure.isStatementError()) {
        throw e;
      }
      throw new TransactionAbortedException(
          new Failed(Cause.STATEMENT, failure.error().sqlState(), failure.error().message()));
    }
  }

  private void beforeCommit(ScriptContext script) throws SQLException, StatementRefused {
    if (script.drops() != null) {
      script.drops().checkRebuilds();
    }
    if (script.mayHaveDeferred && !connection.rowEvents().deferred().isEmpty()) {
      throw new StatementRefused(
          SqlState.INTERNAL_ERROR.code(), "the deferred triggers have not fired");
    }
    if (script.hasTemporaryObjects) {
      connection.writer().checkTransaction();
      connection.defining();
      TemporaryObjects.dropAll(connection.writer());
      if (connection.hasAgreedOn(FirstFormat.OWNERS)
          && Ownership.isKept(connection.writer().connection())) {
        Ownership.settle(connection.writer().connection(), AccessRow.BUILT_IN_OWNER);
      }
      if (connection.hasAgreedOn(FirstFormat.INVERTED_INDEXES)) {
        connection.invertedIndexes().reconcile();
      }
      statements.schemaMayHaveChanged();
    }
  }

  /**
   * Returns an error if the list contains VACUUM or a statement of the kind {@code refused}, which
   * must be sent on their own. Otherwise returns null.
   */
  private static Failed refuse(List<StatementCommand> list, Kind refused) {
    for (int i = 0; i < list.size(); i++) {
      Kind kind = list.get(i).kind();
      if (kind == refused || kind == Kind.VACUUM) {
        return new Failed(
            Cause.STATEMENT,
            SqlState.ACTIVE_TRANSACTION.code(),
            0,
            kind == Kind.VACUUM
                ? "VACUUM cannot run together with other statements or in a transaction"
                : "savepoints need a transaction, and a statement of their own",
            i,
            0);
      }
    }
    return null;
  }

  private CommandResult run(
      List<StatementCommand> list,
      ScriptContext script,
      boolean savepoint,
      int resultBytesMax,
      Predicate<String> mayTake,
      boolean commits)
      throws TransactionAbortedException, Interrupted {
    SessionValues before = script.values();
    int statementsRun = script.statementsRun();
    long fuelUsed = script.fuel().used();
    try {
      try {
        return runOnce(
            list,
            script,
            savepoint,
            mayTake,
            commits,
            statements.begin(script, resultBytesMax, connection.writer().totalChanges()));
      } catch (RowidCheckNeeded doubt) {
        script.setValues(before);
        script.setStatementsRun(statementsRun);
        script.fuel().rewind(fuelUsed);
      }
      return runOnce(
          list,
          script,
          savepoint,
          mayTake,
          commits,
          statements.beginCarefully(script, resultBytesMax, connection.writer().totalChanges()));
    } catch (RowidCheckNeeded impossible) {
      throw new ReplicaFault("a statement was run carefully, and is still in doubt", impossible);
    } catch (SQLException e) {
      throw ReplicaFault.of(e);
    }
  }

  /**
   * Makes one attempt to run the statements atomically.
   *
   * @throws RowidCheckNeeded if a statement may have used the largest possible rowid, which is
   *     forbidden. The statements were rolled back, and must be rerun with a slower, exact check
   */
  private CommandResult runOnce(
      List<StatementCommand> list,
      ScriptContext script,
      boolean savepoint,
      Predicate<String> mayTake,
      boolean commits,
      StatementRunner.Run run)
      throws SQLException, TransactionAbortedException, Interrupted, RowidCheckNeeded {
    SessionValues before = script.values();
    numbers = new StepNumbers(list.get(0).numbers());
    connection.writer().setNumbers(numbers);
    script.openBlocks = 0;
    script.violation = null;
    if (script.writeObserver() != null) {
      script.writeObserver().begin();
    }
    if (savepoint) {
      connection.savepoint();
    }
    try {
      SchemaGuard.check(connection, list);
      List<StatementResult> results = runAll(list, run);
      definitions.finish();
      if (commits) {
        beforeCommit(script);
      }
      checkNotInterrupted();
      connection.writer().checkTransaction();
      definitions.checkAdministrator(list);
      if (mayTake != null && !numbers.lacking().isEmpty()) {
        checkNumbers(mayTake);
      }
      if (savepoint) {
        connection.releaseSavepoint();
      }
      return new CommandResult.Executed(results, run.warning());
    } catch (SQLException e) {
      script.setValues(before);
      Failed failed = failures.failed(e, list, run).with(script.violation);
      undo(failed, savepoint, run);
      return failed;
    } catch (StatementRefused e) {
      script.setValues(before);
      Failed failed = ScriptFailures.failed(e, run).with(script.violation);
      undo(failed, savepoint, run);
      return failed;
    } catch (RowidCheckNeeded doubt) {
      script.setValues(before);
      if (omitsSavepoint) {
        // The failure may only look like a full disk. The attempt with savepoints will tell.
        throw new TransactionAbortedException(ScriptFailures.changed(0));
      } else if (!isUndone(savepoint, run)) {
        throw new TransactionAbortedException(failures.failed(doubt.failure(), list, run));
      }
      throw doubt;
    } finally {
      definitions.reset();
      connection.writer().setNumbers(ReservedNumbers.NONE);
    }
  }

  /** Discards a result that SQLite may have computed with incomplete statistics. */
  private void checkNotInterrupted() throws Interrupted {
    if (connection.writer().wasInterrupted()) {
      throw new Interrupted();
    }
  }

  private void checkNumbers(Predicate<String> mayTake) throws StatementRefused {
    for (String sequence : numbers.lacking().keySet()) {
      if (!mayTake.test(sequence)) {
        throw new StatementRefused(
            SqlState.NOT_IN_PREREQUISITE_STATE.code(),
            "no numbers of " + sequence + " are set aside");
      }
    }
  }

  private List<StatementResult> runAll(List<StatementCommand> list, StatementRunner.Run run)
      throws SQLException, StatementRefused, RowidCheckNeeded, Interrupted {
    if (list.size() == 1 && list.get(0).kind() != Kind.DEFINITION) {
      return List.of(run(list.get(0), run));
    }
    List<StatementResult> results = new ArrayList<>(list.size());
    boolean defines = false;
    for (StatementCommand statement : list) {
      if (connection.writer().isStopRequested()) {
        throw new Interrupted();
      }
      if (defines != (statement.kind() == Kind.DEFINITION)) {
        defines = !defines;
        definitions.reportRowEvents(!defines);
      }
      if (statement.updatesCatalog()) {
        definitions.updateCatalog(statement.call().sql());
      } else {
        results.add(run(statement, run));
      }
    }
    if (defines) {
      definitions.reportRowEvents(true);
    }
    return results;
  }

  private StatementResult run(StatementCommand statement, StatementRunner.Run run)
      throws SQLException, StatementRefused, RowidCheckNeeded {
    if (statement.kind() == Kind.SAVEPOINT) {
      connection.undoing();
    }
    if (run.script().drops() != null) {
      run.script().drops().forgetUndone();
    }
    try {
      // A program is checked as a whole, so that no handler can catch the refusal.
      if (run.script().recheck() != null && !run.isPart()) {
        run.script().recheck().check(statement, connection);
      }
      if (statement.kind() == Kind.CHANGE && statement.isProgram()) {
        return statements.runProgram(
            statement,
            run,
            this::run,
            new BlockSavepoints(connection, numbers),
            connection.rowEvents());
      }
      return switch (statement.kind()) {
        case CHANGE -> changes.change(statement, run);
        case DEFINITION -> definitions.defineAndReconcile(statement, run);
        default -> statements.run(statement, run);
      };
    } catch (StatementException e) {
      run.advance();
      throw new StatementRefused(e.error());
    } catch (SQLException e) {
      throw connection.hasAgreedOn(FirstFormat.RESTRICTED_KEYS) ? RestrictedKeys.corrected(e) : e;
    }
  }

  private void undo(Failed failed, boolean savepoint, StatementRunner.Run run)
      throws SQLException, TransactionAbortedException, Interrupted {
    checkNotInterrupted();
    if (!isUndone(savepoint, run)) {
      throw new TransactionAbortedException(failed);
    }
  }

  /**
   * Rolls back the failed statements, or verifies that SQLite already has. Returns false if they
   * cannot be undone without restarting the transaction.
   */
  private boolean isUndone(boolean savepoint, StatementRunner.Run run) throws SQLException {
    connection.writer().checkTransaction();
    if (omitsSavepoint) {
      return false;
    } else if (savepoint) {
      boolean undone = connection.rollbackToSavepoint();
      if (connection.isBeingDefined()) {
        statements.schemaMayHaveChanged();
        if (run.script().recheck() != null) {
          run.script().recheck().schemaMayChange();
        }
      }
      return undone;
    }
    // Only writes before format 3 lack a savepoint. This check misses some partial changes, but
    // must stay as it is, so that old entries keep their result.
    return connection.writer().totalChanges() == run.totalChangesBefore()
        && connection.inTransaction();
  }

  /** Returns the digest of a result, by which a replay is compared with what the client saw. */
  public Digest digestOf(CommandResult result) {
    return digest.of(result);
  }

  /**
   * Sets or clears the request to stop the current run. A long statement is interrupted; otherwise
   * the run stops before its next statement. Thread-safe.
   */
  public void requestStop(boolean requested) {
    connection.writer().requestStop(requested);
  }

  /** Clears schema caches. Call after rolling back a transaction that may have run DDL. */
  public void schemaMayHaveChanged() {
    statements.schemaMayHaveChanged();
  }
}
