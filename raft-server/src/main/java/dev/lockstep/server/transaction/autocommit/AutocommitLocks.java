package dev.lockstep.server.transaction.autocommit;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockManager;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.server.lock.LockOwner;
import dev.lockstep.server.lock.LockOwner.Role;
import dev.lockstep.server.lock.LockRequest;
import dev.lockstep.server.transaction.TransactionRegistry;
import dev.lockstep.server.transaction.forupdate.LockingClauses;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.shared.Footprint;
import dev.lockstep.server.transaction.shared.ProposedWrites;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The row locks of one autocommit write, until it is answered.
 *
 * <p>At READ COMMITTED the write locks its {@link Footprint}, so that no transaction takes a row in
 * it. If a transaction already has one, a {@link DryRun} shows which rows the write really needs.
 * If those are taken, it lets go of the footprint, waits for them, and begins anew.
 *
 * <p>Replicas run the write's text later, on newer data, and know no locks. So the write goes ahead
 * beside a locked row only if nothing but that row's values can make it pick the row. Any other
 * write runs as a transaction, whose commit stores the rows that it has locked.
 *
 * <p>Confined to the thread that runs the write, except for {@link #close}.
 */
public final class AutocommitLocks implements AutoCloseable {
  /** What a write does next. */
  public sealed interface Next {
    /** It waits for rows, and then asks again. */
    record Wait(CompletableFuture<?> end) implements Next {}

    /** The steps without details. */
    enum Step implements Next {
      PROPOSE,
      /** It waits for the work that occupies the write connection, and then asks again. */
      AWAIT_WRITER,
      /** It runs as a transaction. Its locks are closed. */
      RUN_AS_TRANSACTION
    }
  }

  /** How a write treats the row locks of transactions. */
  public enum Manner {
    /** A serializable write: it breaks the locks that it meets. */
    BYPASS,
    WAIT,

    /** Like {@code WAIT}, but a dry run that meets no lock suffices, whatever picks the rows. */
    WAIT_AS_TEXT,

    /** A write with SKIP LOCKED or NOWAIT, which only a transaction can honour. */
    AVOID,
    /**
     * A write that no transaction can run: it waits for earlier holders, and breaks later locks.
     */
    WAIT_THEN_BYPASS
  }

  private final TransactionRegistry registry;
  private final TransactionContext context;
  private final Manner manner;
  private final Supplier<ExecuteCommand> command;
  private final Supplier<LockingClauses> clauses;
  private final ProposedWrites.Write write;

  /** Stands for the rows that the write cannot name, and so may pass. */
  private volatile ProposedWrites.Write bypass;

  private volatile boolean isClosed;
  private boolean hadTurn;
  private boolean hasAwaitedChanges;
  private boolean hasAwaitedOwnTransactions;

  /**
   * Begins a write. Does not block.
   *
   * @param command builds the write; any thread may call it
   * @param clauses finds its locking clauses, likewise
   */
  public AutocommitLocks(
      TransactionRegistry registry,
      Manner manner,
      Supplier<ExecuteCommand> command,
      Supplier<LockingClauses> clauses) {
    this.registry = registry;
    this.context = registry.context();
    this.manner = manner;
    this.command = command;
    this.clauses = clauses;
    this.write =
        context.proposed.begin(
            manner == Manner.BYPASS ? Role.BYPASS : Role.AUTOCOMMIT, this::footprint);
  }

  private Footprint footprint() throws SQLException {
    Footprint predicted =
        Footprint.of(
            StepRanges.of(command.get().statements(), context::rangesOf), context.analyzer);
    LockingClauses locking = clauses.get();
    return locking.isEmpty() ? predicted : predicted.with(locking.among(predicted.reads()));
  }

  /**
   * Takes the locks as far as it can. Blocks.
   *
   * @param schemaVersion the version under which the write was analysed
   */
  public Next advance(int schemaVersion, ValueLimit limit)
      throws SQLException, TransactionLostException {
    if (manner == Manner.BYPASS) {
      return after(write.bypass());
    }
    LockManager locks = context.locks;
    LockOwner owner = write.owner();
    write.locksItself();
    if (!hadTurn) {
      hadTurn = true;
      LockRequest turn = locks.rows().acquireInTurn(owner, write.footprint());
      if (turn != null) {
        return manner == Manner.AVOID ? asTransaction() : new Next.Wait(turn.outcome());
      }
    }
    locks.acquireAtOnce(owner, write.footprint());
    if (!locks.rows().isTaken(owner, write.footprint())) {
      return Next.Step.PROPOSE;
    } else if (manner == Manner.AVOID) {
      return asTransaction();
    } else if (manner == Manner.WAIT || manner == Manner.WAIT_AS_TEXT) {
      return afterDryRun(schemaVersion, limit);
    } else if (hasAwaitedChanges) {
      return after(bypass().bypass());
    }
    hasAwaitedChanges = true;
    return awaitRows(write.footprint().stream().filter(AutocommitLocks::isChange).toList());
  }

  private Next afterDryRun(int schemaVersion, ValueLimit limit)
      throws SQLException, TransactionLostException {
    LockManager locks = context.locks;
    LockOwner owner = write.owner();
    ExecuteCommand built = command.get();
    StepRanges ranges = StepRanges.of(built.statements(), context::rangesOf);
    if (ranges.hasHiddenEffects()) {
      // A transaction could not name the rows either.
      return after(bypass().bypass());
    }
    DryRun.Search search = new DryRun.Search(ranges, clauses.get().search(context.analyzer), owner);
    DryRun run = DryRun.watched(registry, built, search, schemaVersion, limit);
    if (run.verdict() == DryRun.Verdict.WRITER_BUSY) {
      // The work that occupies the connection may need these rows.
      locks.release(owner, mode -> true);
      return Next.Step.AWAIT_WRITER;
    } else if (run.verdict() != DryRun.Verdict.SHORT) {
      return asTransaction();
    } else if (locks.rows().isTaken(owner, run.needs().all())) {
      return awaitRows(run.needs().all());
    } else if (manner == Manner.WAIT_AS_TEXT
        || (run.needs().isExact() && (holdsOnNewerData(run, ranges) || !mayPickLocked(ranges)))) {
      return Next.Step.PROPOSE;
    }
    // Such transactions would otherwise make each other necessary for ever.
    CompletableFuture<?> end =
        hasAwaitedOwnTransactions ? null : context.proposed.endOfOwnTransactions();
    hasAwaitedOwnTransactions = true;
    if (end == null) {
      return asTransaction();
    }
    locks.release(owner, mode -> true);
    return new Next.Wait(end);
  }

  /** Whether the write would pass over the same locked rows after any change of other rows. */
  private boolean holdsOnNewerData(DryRun run, StepRanges ranges) {
    return run.isRepeatable()
        && run.result() instanceof CommandResult.Executed
        && clauses.get().isEmpty()
        && ranges.ranges().stream().allMatch(StatementRanges::picksRowsByOwnValues)
        && ranges.statements().stream().noneMatch(AutocommitLocks::hasLoop);
  }

  private static boolean hasLoop(StatementCommand statement) {
    return statement.isProgram() && RoutineProgram.parse(statement.call().sql()).hasLoop();
  }

  /** Whether a row is locked that the write could change or make a parent. */
  private boolean mayPickLocked(StepRanges ranges) throws SQLException {
    List<Lock> rows =
        write.footprint().stream()
            .filter(lock -> isChange(lock) || mayReferTo(ranges, lock.range().table()))
            .toList();
    return context.locks.rows().hasLockedRow(rows);
  }

  private static boolean mayReferTo(StepRanges ranges, String parent) {
    return ranges.ranges().stream().anyMatch(each -> each.mayReferTo(parent));
  }

  private static boolean isChange(Lock lock) {
    return lock.mode() == LockMode.CHANGED_ROW;
  }

  /** Lets go of the footprint, so that the holders of the rows can go on. */
  private Next awaitRows(List<Lock> rows) {
    context.locks.release(write.owner(), mode -> true);
    LockRequest request = context.locks.acquire(write.owner(), rows);
    return new Next.Wait(
        request == null ? CompletableFuture.completedFuture(null) : request.outcome());
  }

  private Next asTransaction() {
    close();
    return Next.Step.RUN_AS_TRANSACTION;
  }

  private ProposedWrites.Write bypass() {
    if (bypass == null) {
      bypass = context.proposed.begin(Role.BYPASS, this::footprint);
      if (isClosed) {
        bypass.close();
      }
    }
    return bypass;
  }

  private static Next after(LockRequest request) {
    return request == null ? Next.Step.PROPOSE : new Next.Wait(request.outcome());
  }

  /** Releases the locks. Idempotent and thread-safe; never blocks. */
  @Override
  public void close() {
    isClosed = true;
    write.close();
    if (bypass != null) {
      bypass.close();
    }
  }
}
