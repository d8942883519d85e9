package dev.lockstep.server.write;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.query.ClientTraits;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.autocommit.AutocommitLocks;
import dev.lockstep.server.transaction.autocommit.AutocommitLocks.Manner;
import dev.lockstep.server.transaction.autocommit.AutocommitLocks.Next;
import dev.lockstep.server.transaction.forupdate.LockingClauses;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Gives one connection's autocommit writes their {@link AutocommitLocks}. */
public final class RowWaits {
  private final ServedDatabase database;
  private final WriteScreening screening;
  private final KeyFloors floors;
  private final ClientTraits traits;

  public RowWaits(ServedDatabase database, Writes writes, ClientTraits traits) {
    this.database = database;
    this.screening = writes.screening();
    this.floors = writes.floors();
    this.traits = traits;
  }

  /** Whether {@link #lock} must be allowed to block. */
  public boolean mayWait(Execute write) {
    return database.transactions().proposedWrites().mustLock(write.waitsForRows());
  }

  /**
   * Locks a write's rows until it is answered, and fails with 55P03 if that takes too long.
   *
   * @param mayBlock false on an event loop
   * @return false if the write must run as a transaction instead. It has no locks then
   */
  public boolean lock(
      Request request, Execute write, Plan plan, boolean foreignKeys, boolean mayBlock)
      throws RefusedException {
    Manner manner =
        !write.waitsForRows() ? Manner.BYPASS : plan.avoidsRowWaits() ? Manner.AVOID : Manner.WAIT;
    if (lock(request, write, plan, manner, foreignKeys, mayBlock)) {
      return true;
    }
    // In a transaction, its inserts would get no floors, and take the keys that others have drawn.
    return manner == Manner.WAIT
        && !floors.find(plan, true).isEmpty()
        && lock(request, write, plan, Manner.WAIT_AS_TEXT, foreignKeys, true);
  }

  /** Counts a write as running in a transaction until it is answered, or the result is run. */
  public Runnable beginTransaction(Request request) {
    Runnable end = database.transactions().proposedWrites().addOwnTransaction();
    request.outcome().releaseOnAnswer(end);
    return end;
  }

  /**
   * Like {@link #lock}, for a write that has turned out to be too large for a transaction. Blocks.
   */
  public void lockOrBypass(Request request, Execute write, Plan plan, boolean foreignKeys)
      throws RefusedException {
    lock(request, write, plan, Manner.WAIT_THEN_BYPASS, foreignKeys, true);
  }

  private boolean lock(
      Request request,
      Execute write,
      Plan plan,
      Manner manner,
      boolean foreignKeys,
      boolean mayBlock)
      throws RefusedException {
    AutocommitLocks locks = begin(request, write, plan, manner, foreignKeys, mayBlock);
    try {
      return locks == null || await(request, write, plan, locks);
    } catch (TransactionLostException e) {
      throw new RefusedException(Failures.of(e, database.topology()));
    } catch (SQLException e) {
      throw analysisFailed(e);
    }
  }

  /** Registers a write. Returns null if it need not take any locks itself. */
  private AutocommitLocks begin(
      Request request,
      Execute write,
      Plan plan,
      Manner manner,
      boolean foreignKeys,
      boolean mayBlock)
      throws RefusedException {
    // A write without a session is about to be refused, and comes again with one.
    if (plan.usesNamedLocks() || write.session().isNone()) {
      return null;
    }
    AutocommitLocks locks =
        new AutocommitLocks(
            database.transactions(),
            manner,
            () -> command(write, plan, foreignKeys),
            () -> clausesOf(plan));
    request.outcome().releaseOnAnswer(locks::close);
    if (!mayWait(write)) {
      return null;
    } else if (!mayBlock) {
      // This has changed since the event loop took the write. The driver sends it again.
      throw new RefusedException(Failures.busy("a transaction has just begun to lock rows"));
    }
    return locks;
  }

  private RefusedException analysisFailed(SQLException e) {
    database.replica().readFailed(e);
    return new RefusedException(
        Failures.unavailable("the analysis failed on this node: " + e.getMessage()));
  }

  private static LockingClauses clausesOf(Plan plan) {
    boolean hasOthers =
        plan.statements().stream()
            .map(Plan.Statement::analyzed)
            .anyMatch(each -> each.sharesLock() || (each.lock() != null && !each.writes()));
    return new LockingClauses(plan.routineLocks(), hasOthers);
  }

  private ExecuteCommand command(Execute write, Plan plan, boolean foreignKeys) {
    return new ExecuteCommand(
        database.name(),
        write.session(),
        write.sequence(),
        database.statementClock(),
        database.nextSeed(),
        plan.usesSession(),
        false,
        0,
        foreignKeys,
        traits.commands(plan, write.maxRows()));
  }

  private boolean await(Request request, Execute write, Plan plan, AutocommitLocks locks)
      throws RefusedException, SQLException, TransactionLostException {
    long millisMax = database.transactions().limits().turnMillisMax();
    int ofSession = write.settings().lockTimeoutMillis();
    millisMax = ofSession == 0 ? millisMax : Math.min(millisMax, ofSession);
    ValueLimit limit = new ValueLimit(database.queries().valueBytesMax(plan.largeValues()));
    long waitedNanos = 0;
    while (true) {
      Next next = locks.advance(plan.schemaVersion(), limit);
      if (next == Next.Step.AWAIT_WRITER) {
        screening.awaitWriter(request, write.session());
        request.check();
        continue;
      }
      if (!(next instanceof Next.Wait(CompletableFuture<?> wait))) {
        return next == Next.Step.PROPOSE;
      }
      long began = System.nanoTime();
      long millisLeft = Math.max(1, millisMax - TimeUnit.NANOSECONDS.toMillis(waitedNanos));
      if (!wait.isDone() && !awaitCounted(request, wait, millisLeft)) {
        throw new RefusedException(
            Failures.statement(
                SqlState.LOCK_NOT_AVAILABLE,
                "waited for more than "
                    + millisMax
                    + " ms for a row that an open transaction has written"));
      }
      waitedNanos += System.nanoTime() - began;
      request.check();
    }
  }

  private static boolean awaitCounted(Request request, CompletableFuture<?> wait, long millisMax) {
    request.contention().beginLockWait();
    try {
      return request.await(wait, millisMax);
    } finally {
      request.contention().endLockWait();
    }
  }
}
