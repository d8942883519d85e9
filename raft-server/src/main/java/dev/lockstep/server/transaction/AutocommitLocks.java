package dev.lockstep.server.transaction;

import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockManager;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.server.lock.LockOwner;
import dev.lockstep.server.lock.LockOwner.Role;
import dev.lockstep.server.lock.LockRequest;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RangeIndex;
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
 * <p>The dry run holds only if no entry before the write changes what it reads. Otherwise a
 * subquery or routine may pick another row, so the write breaks the locks in its footprint.
 *
 * <p>Confined to the thread that runs the write, except for {@link #close}.
 */
public final class AutocommitLocks implements AutoCloseable {
  /** What {@link #advance} returns if other work occupies the write connection. */
  public static final CompletableFuture<?> WRITER_BUSY = CompletableFuture.completedFuture(null);

  private static final CompletableFuture<?> AT_ONCE = CompletableFuture.completedFuture(null);

  /** A dry run may be slow only because the machine is busy. */
  private static final int DRY_RUNS_MAX = 3;

  private final TransactionRegistry registry;
  private final TransactionContext context;
  private final boolean waitsForRows;
  private final Supplier<ExecuteCommand> command;
  private final Supplier<LockingClauses> clauses;
  private final ProposedWrites.Write write;

  /** Stands for the rows that the write cannot name, and so may pass. */
  private volatile ProposedWrites.Write bypass;

  /** What a dry run has read, and a log index at or before its state. */
  private record Premise(List<KeyRange> reads, long index) {}

  /** Null unless the write relies on a dry run to pick no locked row. */
  private volatile Premise premise;

  private volatile boolean isClosed;
  private boolean hadTurn;
  private int slowDryRuns;
  private boolean passesRows;

  /**
   * Begins a write. Does not block.
   *
   * @param command builds the write; any thread may call it
   * @param clauses finds its locking clauses, likewise
   */
  public AutocommitLocks(
      TransactionRegistry registry,
      boolean waitsForRows,
      Supplier<ExecuteCommand> command,
      Supplier<LockingClauses> clauses) {
    this.registry = registry;
    this.context = registry.context();
    this.waitsForRows = waitsForRows;
    this.command = command;
    this.clauses = clauses;
    this.write =
        context.proposed.begin(waitsForRows ? Role.AUTOCOMMIT : Role.BYPASS, this::footprint);
  }

  private Footprint footprint() throws SQLException {
    Footprint predicted =
        Footprint.of(StepRanges.of(command.get().statements(), context::rangesOf));
    LockingClauses locking = clauses.get();
    return locking.isEmpty() ? predicted : predicted.with(locking.among(predicted.reads()));
  }

  /**
   * Takes the locks as far as it can. Returns null if the write may be proposed, and otherwise what
   * to wait for before the next call. After {@link #WRITER_BUSY}, that is the log. Blocks.
   *
   * @param schemaVersion the version under which the write was analysed
   */
  public CompletableFuture<?> advance(int schemaVersion, ValueLimit limit)
      throws SQLException, TransactionLostException {
    if (!waitsForRows) {
      return endOf(write.bypass());
    }
    LockManager locks = context.locks;
    LockOwner owner = write.owner();
    write.locksItself();
    if (!hadTurn) {
      hadTurn = true;
      LockRequest turn = locks.acquireInTurn(owner, write.footprint());
      if (turn != null) {
        return turn.outcome();
      }
    }
    locks.acquireAtOnce(owner, write.footprint());
    if (!locks.isTaken(owner, write.footprint())) {
      return null;
    }
    if (passesRows) {
      return endOf(bypass().bypass());
    }
    long index = context.replica.appliedIndex();
    ExecuteCommand built = command.get();
    StepRanges ranges = StepRanges.of(built.statements(), context::rangesOf);
    RowWatch.Needs needs = RowWatch.Needs.UNKNOWN;
    if (!ranges.hasHiddenEffects()) {
      LockingClauses.Search locked = clauses.get().search(context.analyzer);
      DryRun run = DryRun.watched(registry, built, ranges, locked, schemaVersion, limit);
      if (run.verdict() == DryRun.Verdict.WRITER_BUSY) {
        // The work that occupies the connection may need these rows.
        locks.release(owner, mode -> true);
        return WRITER_BUSY;
      } else if (run.verdict() == DryRun.Verdict.LONG && ++slowDryRuns < DRY_RUNS_MAX) {
        return AT_ONCE;
      }
      needs =
          switch (run.verdict()) {
            case SHORT -> run.needs();
            case LONG -> predictedNeeds();
            default -> RowWatch.Needs.UNKNOWN;
          };
    }
    passesRows = !needs.isExact();
    if (!passesRows && !locks.isTaken(owner, needs.all())) {
      if (!Subqueries.pickRowsOf(ranges)) {
        return null;
      }
      premise = new Premise(ranges.reads(), index);
      return locks.skirt(owner, predictedNeeds().kept());
    }
    locks.release(owner, mode -> true);
    LockRequest rows = locks.acquire(owner, needs.all());
    return rows == null ? AT_ONCE : rows.outcome();
  }

  /**
   * Locks the whole footprint if it is free, in place of {@link #advance}. Otherwise closes the
   * locks and returns false. May block to analyse SQL.
   */
  public boolean lockOrClose() throws SQLException {
    LockManager locks = context.locks;
    LockOwner owner = write.owner();
    write.locksItself();
    boolean isFree = locks.acquireInTurn(owner, write.footprint()) == null;
    if (isFree) {
      locks.acquireAtOnce(owner, write.footprint());
      isFree = !locks.isTaken(owner, write.footprint());
    }
    if (!isFree) {
      close();
    }
    return isFree;
  }

  private RowWatch.Needs predictedNeeds() throws SQLException {
    List<Lock> changes =
        write.footprint().stream().filter(lock -> lock.mode() == LockMode.CHANGED_ROW).toList();
    return new RowWatch.Needs(changes, List.of(), false);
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

  private static CompletableFuture<?> endOf(LockRequest request) {
    return request == null ? null : request.outcome();
  }

  /** Call before {@link #close} if the write has been applied. Thread-safe; never blocks. */
  public void appliedAt(long index) {
    Premise known = premise;
    if (known != null && !holds(known, index - 1)) {
      context.locks.strayed(write.owner());
    }
  }

  private boolean holds(Premise known, long index) {
    try {
      return !RangeIndex.anyMayOverlap(
          known.reads(), context.applied.between(known.index(), index, context::knownRangesOf));
    } catch (SQLException e) {
      return false;
    }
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
