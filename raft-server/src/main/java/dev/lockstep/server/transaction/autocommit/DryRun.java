package dev.lockstep.server.transaction.autocommit;

import dev.lockstep.server.apply.WriterAccess;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.PartObserver;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.lock.LockOwner;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.transaction.TransactionRegistry;
import dev.lockstep.server.transaction.forupdate.LockingClauses;
import dev.lockstep.server.transaction.locking.RowWatch;
import dev.lockstep.server.transaction.range.CallCapture;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.SchemaDependencies;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.BlockingBudget;
import dev.lockstep.server.transaction.state.TransactionCounters;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.NamedLocks;
import java.sql.SQLException;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Runs an autocommit write under a time limit on the leader's latest state, and rolls it back. This
 * shows whether the write is short enough to enter the log, where it can no longer be cancelled.
 *
 * @param result the write's result if the verdict is {@code SHORT} or {@code REFUSED}, otherwise
 *     null
 * @param fuel the fuel that the programs of a short write have used
 * @param needs the row locks of a short write that was {@linkplain #watched watched}
 * @param isRepeatable whether a short write has used neither the clock nor random numbers
 */
public record DryRun(
    Verdict verdict, CommandResult result, long fuel, RowWatch.Needs needs, boolean isRepeatable) {
  public static final DryRun BUSY = new DryRun(Verdict.WRITER_BUSY, null, 0, null, false);
  private static final DryRun TIMED_OUT = new DryRun(Verdict.LONG, null, 0, null, false);

  /**
   * What it takes to find the row locks of a write.
   *
   * @param clauses finds the rows of its locking clauses
   * @param owner the owner of its locks
   */
  public record Search(StepRanges ranges, LockingClauses.Search clauses, LockOwner owner) {}

  /** A write that runs longer than this counts as long. */
  private static final long NANOS_MAX = BlockingBudget.SHORT_NANOS;

  /**
   * A stub that reports success for every named lock call, so that a dry run can finish without
   * taking real locks.
   */
  private static final NamedLocks PRETENDED_LOCKS =
      new NamedLocks() {
        @Override
        public boolean lock(String name, double seconds) {
          return true;
        }

        @Override
        public boolean unlock(String name) {
          return true;
        }
      };

  /** What a dry run has shown. */
  public enum Verdict {
    /**
     * The write finished within the dry run's time limit. It may have succeeded or failed with an
     * SQL error.
     */
    SHORT,
    LONG,
    /** The write exceeds its {@link ValueLimit}, or a changed schema has made it unsafe. */
    REFUSED,
    /** The write did not run, because a long transaction or write occupies the write connection. */
    WRITER_BUSY
  }

  /**
   * Runs the write and rolls it back. Blocks for a fraction of a second at most.
   *
   * @param schemaVersion the version under which the write was analysed
   * @throws TransactionLostException if this node cannot run the write
   */
  public static DryRun of(
      TransactionRegistry registry, ExecuteCommand write, int schemaVersion, ValueLimit limit)
      throws TransactionLostException {
    return watched(registry, write, null, schemaVersion, limit);
  }

  /**
   * Like {@link #of}, but also finds the row locks that the write needs.
   *
   * @param search null to find none
   */
  static DryRun watched(
      TransactionRegistry registry,
      ExecuteCommand write,
      Search search,
      int schemaVersion,
      ValueLimit limit)
      throws TransactionLostException {
    TransactionContext context = registry.context();
    WriterAccess access = context.writer;
    if (!access.lock().tryLockBriefly(BlockingBudget.SHORT_MILLIS)) {
      return BUSY;
    }
    try {
      if (!access.connect()) {
        throw new TransactionLostException(SqlState.ADMIN_SHUTDOWN, "this node stops");
      }
      context.counters.count(TransactionCounters.Event.DRY_RUN);
      return run(context, write, search, schemaVersion, limit);
    } catch (SQLException e) {
      throw context.writerFailed(ReplicaFault.of(e));
    } catch (ReplicaFault e) {
      throw context.writerFailed(e);
    } catch (OutOfMemoryError e) {
      throw context.writerFailed(new ReplicaFault("this node is short of memory", e));
    } finally {
      access.lock().unlock();
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private static DryRun run(
      TransactionContext context,
      ExecuteCommand write,
      Search search,
      int schemaVersion,
      ValueLimit limit)
      throws SQLException {
    WriterAccess access = context.writer;
    SqliteWriter writer = access.connection().writer();
    ScriptContext script =
        new ScriptContext(
            write.clock(), write.seed(), context.replica.sessions().valuesOf(write.session()));
    new SchemaDependencies(access, schemaVersion).guard(script);

    long deadline = System.nanoTime() + NANOS_MAX;
    BooleanSupplier timeIsOver = () -> System.nanoTime() - deadline > 0;
    NamedLocks locks = writer.setNamedLocks(PRETENDED_LOCKS);
    long variableUses = writer.variableUses();
    CommandResult result;
    RowWatch.Needs needs = RowWatch.Needs.NONE;
    try (CallCapture call =
            search != null && search.ranges().isCall()
                ? new CallCapture(search.ranges(), script, writer, access.connection().capture())
                : null;
        RowWatch watch =
            search == null
                ? null
                : new RowWatch(
                    search.ranges(),
                    writer,
                    write.foreignKeys(),
                    context.readers,
                    table -> false,
                    table -> context.locks.rows().changedByOthers(search.owner(), table))) {
      if (search != null) {
        script.observeParts(PartObserver.of(search.clauses().on(writer), call));
      }
      access.begin(write, write.foreignKeys());
      writer.limitTime(timeIsOver);
      result =
          limit.run(
              writer,
              write.statements(),
              () ->
                  access
                      .runner()
                      .runCommand(write.statements(), script, TransactionLimits.RESULT_BYTES_MAX));
      if (watch != null) {
        List<KeyRange> reads = call == null ? search.ranges().reads() : call.reads();
        needs = search.clauses().addTo(needsOf(watch, result, reads, search.ranges()));
      }
    } catch (TransactionAbortedException e) {
      result = e.result();
    } catch (Interrupted e) {
      return TIMED_OUT;
    } catch (SQLException e) {
      return longIfInterrupted(e, e);
    } catch (ReplicaFault e) {
      return longIfInterrupted(e.getCause(), e);
    } finally {
      writer.limitTime(null);
      writer.setNamedLocks(locks);
      access.rollback();
    }
    if (result == ValueLimit.EXCEEDED || script.takeRefusal()) {
      return new DryRun(Verdict.REFUSED, result, 0, null, false);
    }
    return timeIsOver.getAsBoolean()
        ? TIMED_OUT
        : new DryRun(
            Verdict.SHORT,
            result,
            script.fuel().used(),
            needs,
            writer.variableUses() == variableUses);
  }

  private static RowWatch.Needs needsOf(
      RowWatch watch, CommandResult result, List<KeyRange> reads, StepRanges ranges)
      throws SQLException {
    try {
      return watch.needs(result, reads, ranges::coarseChanges);
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // DDL has come between the analysis and the run.
      return RowWatch.Needs.UNKNOWN;
    }
  }

  /**
   * Returns {@code TIMED_OUT} if {@code cause} is an SQLite interrupt, and otherwise throws {@code
   * failure}. A dry run is interrupted when it takes too long. That interrupt may hit an internal
   * statement before or after the write, instead of the write itself.
   */
  private static <E extends Exception> DryRun longIfInterrupted(Throwable cause, E failure)
      throws E {
    if (cause instanceof SQLException sql
        && SqlErrors.classify(sql).kind() == SqlFailure.Kind.INTERRUPTED) {
      return TIMED_OUT;
    }
    throw failure;
  }
}
