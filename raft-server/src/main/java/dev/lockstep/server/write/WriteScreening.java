package dev.lockstep.server.write;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.execute.Fuel;
import dev.lockstep.server.execute.SchemaStamp;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.proposal.WriteBarrier;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.autocommit.DryRun;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides how an autocommit write is checked before it enters the log. Replicas cannot cancel an
 * entry, so the leader must keep out writes that take too much time or memory:
 *
 * <ul>
 *   <li>a write whose SQLite bytecode is obviously short is proposed at once;
 *   <li>a VACUUM must pass the {@link VacuumCheck};
 *   <li>a write that may never finish goes to {@link LongWrites};
 *   <li>any other write gets a {@link DryRun}, and goes to {@link LongWrites} if the dry run times
 *       out.
 * </ul>
 *
 * Thread-safe.
 */
final class WriteScreening {
  private final ServedDatabase database;
  private final WriteBarrier holds;
  private final LongWrites longWrites;
  private final VacuumCheck vacuum;

  WriteScreening(
      ServedDatabase database, WriteBarrier holds, LongWrites longWrites, VacuumCheck vacuum) {
    this.database = database;
    this.holds = holds;
    this.longWrites = longWrites;
    this.vacuum = vacuum;
  }

  /**
   * Returns whether the write's bytecode alone shows that it needs little time and memory. Such a
   * write needs no test run, unless the schema has changed since it was planned.
   */
  boolean isPlain(Plan plan) {
    return plan.isPlainlyShort()
        && !limitOf(plan).isLower()
        && !longWrites.overruns().contains(plan);
  }

  private ValueLimit limitOf(Plan plan) {
    return new ValueLimit(database.queries().valueBytesMax(plan.largeValues()));
  }

  /**
   * Returns the write with its fuel if it is known to finish quickly, so that it can be proposed to
   * the Raft log directly. May do a dry run to find out. Returns null for slower writes, which must
   * go through {@link LongWrites}.
   *
   * @param schema the committed schema, read before this call
   * @param mayBlock false on an event loop
   */
  ExecuteCommand ifShort(
      Request request, Plan plan, ExecuteCommand write, SchemaStamp schema, boolean mayBlock)
      throws RefusedException {
    // The checks below are reliable only on the leader, so reject the write on any other node. It
    // is not enough that a follower cannot propose: it might become leader after the checks, and
    // then append a write that was never properly checked.
    database.requireLeader();
    if (plan.isVacuum()) {
      vacuum.check(request);
      return write;
    }
    if (isPlain(plan) && (plan.schemaVersion() == schema.version() || plan.usesNamedLocks())) {
      return write;
    }
    // A dry run only pretends to take named locks, so a statement that uses them may behave
    // differently when it is applied. If such a statement is also recursive, skip the dry run and
    // assume that it is long-running.
    boolean isLong =
        plan.usesNamedLocks()
            ? plan.loops() == Loops.RECURSIVE
            : longWrites.comesFirst(plan, write);
    return mayBlock && !isLong ? afterDryRun(request, plan, write) : null;
  }

  private ExecuteCommand afterDryRun(Request request, Plan plan, ExecuteCommand write)
      throws RefusedException {
    DryRun run = dryRun(plan, write);
    while (run.verdict() == DryRun.Verdict.WRITER_BUSY) {
      awaitWriter(request, write.session());
      run = dryRun(plan, write);
    }
    if (run.verdict() == DryRun.Verdict.REFUSED) {
      throw new RefusedException(Failures.failure((CommandResult.Failed) run.result()));
    }
    if (run.verdict() != DryRun.Verdict.SHORT) {
      return null;
    }
    if (run.fuel() == 0) {
      return write;
    }
    longWrites.overruns().note(plan, run.fuel() > Fuel.initial(write));
    return write.withOperationsMax(Fuel.afterRun(run.fuel()));
  }

  /** Waits until the work that occupies the write connection has let a log entry through. */
  void awaitWriter(Request request, SessionId session) throws RefusedException {
    LogFailure failure = request.await(holds.passBarrier(session));
    if (failure != null) {
      throw new RefusedException(database.failureOfRead(failure));
    }
  }

  /**
   * Counts the keys that each INSERT … SELECT of a short write generates. Returns null if that
   * takes long, so that the write must go through {@link LongWrites}: with a floor, an INSERT reads
   * all its rows, even if it then fails at the first.
   */
  List<KeyFloors.Insert> countKeys(Plan plan, ExecuteCommand write, List<KeyFloors.Insert> inserts)
      throws RefusedException {
    if (inserts.isEmpty() || isPlain(plan)) {
      return inserts;
    }
    List<KeyFloors.Insert> counted = new ArrayList<>();
    for (KeyFloors.Insert insert : inserts) {
      long keys = insert.keys();
      if (insert.floored().keylessRows() != null) {
        // The rows may depend on earlier statements of the write, which only a trial includes.
        if (insert.index() > 0) {
          return null;
        }
        DryRun run = dryRun(plan, insert.keylessRows(write));
        if (run.verdict() != DryRun.Verdict.SHORT
            || !(run.result() instanceof CommandResult.Executed rows)) {
          return null;
        }
        keys = rows.results().get(0).rows().batch().rowCount();
      }
      counted.add(new KeyFloors.Insert(insert.index(), insert.floored(), keys, insert.part()));
    }
    return counted;
  }

  private DryRun dryRun(Plan plan, ExecuteCommand write) throws RefusedException {
    try {
      // Postpone the test run of this write while a long transaction blocks the log. That
      // transaction commits first, and its changes may alter how long this write takes.
      return holds.isHeld()
          ? DryRun.BUSY
          : DryRun.of(database.transactions(), write, plan.schemaVersion(), limitOf(plan));
    } catch (TransactionLostException e) {
      if (e.sqlState().equals(SqlState.DATA_CORRUPTED.code())) {
        throw new RefusedException(Failures.statement(e.sqlState(), e.getMessage()));
      }
      Failure failure = Failures.of(e, database.topology());
      throw new RefusedException(
          failure.kind() == FailureKind.TRANSACTION_LOST ? Failures.NO_MEMORY : failure);
    }
  }
}
