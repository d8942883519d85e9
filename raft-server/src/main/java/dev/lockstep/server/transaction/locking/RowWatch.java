package dev.lockstep.server.transaction.locking;

import com.google.common.collect.Iterables;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.shared.SnapshotReader;
import dev.lockstep.server.transaction.shared.SnapshotReaders;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.Obstacles;
import dev.lockstep.sql.facts.rows.RowCapture;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Watches one run of a write at READ COMMITTED, and tells which row locks it needs. Confined to the
 * thread that is using the write connection.
 */
public final class RowWatch implements AutoCloseable {
  /**
   * The row locks of a write.
   *
   * @param kept the locks on what it has changed or refers to, and on the rows of its DO UPDATE
   * @param awaited the locks on rows that it has only looked up. It waits for them, but keeps none
   * @param isExact whether {@code kept} has every row, each by its key
   */
  public record Needs(List<Lock> kept, List<Lock> awaited, boolean isExact) {
    public static final Needs NONE = new Needs(List.of(), List.of(), true);
    public static final Needs UNKNOWN = new Needs(List.of(), List.of(), false);

    public List<Lock> all() {
      if (awaited.isEmpty()) {
        return kept;
      }
      List<Lock> all = new ArrayList<>(kept);
      all.addAll(awaited);
      return all;
    }
  }

  /** The constraints that another transaction's end may satisfy, by the SQLSTATE of a violation. */
  private static final Map<String, Obstacles.Constraint> VIOLATIONS =
      Map.of(
          SqlState.UNIQUE_VIOLATION.code(), Obstacles.Constraint.UNIQUE,
          SqlState.EXCLUSION_VIOLATION.code(), Obstacles.Constraint.EXCLUSION,
          SqlState.FOREIGN_KEY_VIOLATION.code(), Obstacles.Constraint.FOREIGN_KEY);

  private final StepRanges write;
  private final SqliteWriter writer;
  private final RowCapture capture;
  private final boolean foreignKeys;
  private final SnapshotReaders readers;
  private final Predicate<String> hasOwnRows;
  private final Function<String, List<KeyRange>> changedByOthers;

  /** Shows the rows as they are committed; null until it is needed. */
  private SnapshotReader committed;

  /**
   * Starts watching a write that has no {@linkplain StepRanges#hasHiddenEffects hidden effects}.
   *
   * @param hasOwnRows whether earlier steps have let SQLite choose rowids in a table
   * @param changedByOthers gives the stored rows of a table that other transactions have changed
   */
  public RowWatch(
      StepRanges write,
      SqliteWriter writer,
      boolean foreignKeys,
      SnapshotReaders readers,
      Predicate<String> hasOwnRows,
      Function<String, List<KeyRange>> changedByOthers)
      throws SQLException {
    this.write = write;
    this.writer = writer;
    this.changedByOthers = changedByOthers;
    this.readers = readers;
    this.hasOwnRows = hasOwnRows;
    this.capture = new RowCapture(writer, write.ranges(), write.appendedTables(), this::committed);
    this.foreignKeys = foreignKeys;
  }

  /**
   * Returns the locks. Call once, before the write is undone.
   *
   * @param changes ranges that hold all changes
   */
  public Needs needs(CommandResult result, List<KeyRange> reads, Supplier<List<KeyRange>> changes)
      throws SQLException {
    if (!(result instanceof CommandResult.Executed executed)) {
      List<Lock> awaited = locksOf(capture.lookedUp(reads));
      if (result instanceof CommandResult.Failed failed) {
        addObstacles(VIOLATIONS.get(failed.sqlState()), reads, awaited);
      }
      return new Needs(List.of(), awaited, true);
    }
    RowCapture.Rows rows = capture.finish(changes, foreignKeys);
    List<Lock> awaited = new ArrayList<>(0);
    addStored(LockMode.CHANGED_ROW, rows.skipped(), awaited);
    if (missesRow(executed)) {
      awaited.addAll(locksOf(capture.lookedUp(reads)));
      if (Iterables.any(write.ranges(), StatementRanges::insertsUnderExclusion)) {
        addObstacles(Obstacles.Constraint.EXCLUSION, reads, awaited);
      }
    }
    return new Needs(locksOf(rows), awaited, rows.isExact());
  }

  private void addObstacles(Obstacles.Constraint violated, List<KeyRange> reads, List<Lock> locks)
      throws SQLException {
    if (violated != null) {
      new Obstacles(write.ranges(), reads, writer)
          .find(violated, changedByOthers)
          .forEach(row -> locks.add(new Lock(LockMode.CHANGED_ROW, row)));
    }
  }

  private static boolean missesRow(CommandResult.Executed executed) {
    for (StatementResult statement : executed.results()) {
      for (long count : statement.updateCounts()) {
        if (count == 0) {
          return true;
        }
      }
    }
    return false;
  }

  private List<Lock> locksOf(RowCapture.Rows rows) throws SQLException {
    List<Lock> locks = new ArrayList<>();
    addStored(LockMode.CHANGED_ROW, rows.changed(), locks);
    addStored(LockMode.SHARED_ROW, rows.parents(), locks);
    for (KeyRange key : rows.newKeys()) {
      // What a row claims under an exclusion constraint is a range, which cannot be hashed.
      locks.add(key.isOneRow() ? Lock.newKey(key) : Lock.newPeriod(key));
    }
    return locks;
  }

  /** SQLite gives the new rows of all open transactions the same rowids, so they get no locks. */
  private void addStored(LockMode mode, List<KeyRange> rows, List<Lock> locks) throws SQLException {
    for (KeyRange row : rows) {
      boolean mayBeOwn = row.namesRow() && hasOwnRows.test(row.table());
      if (!mayBeOwn || !row.rowAlone().select("1", 1, committed()).isEmpty()) {
        locks.add(new Lock(mode, row));
      }
    }
  }

  private ScriptConnection committed() throws SQLException {
    if (committed == null) {
      committed = readers.take();
    }
    return committed.connection();
  }

  @Override
  public void close() {
    try {
      capture.close();
    } finally {
      if (committed != null) {
        readers.giveBack(committed);
      }
    }
  }
}
