package dev.lockstep.server.transaction;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RowCapture;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * Watches one run of a write at READ COMMITTED, and tells which row locks it needs. Confined to the
 * thread that is using the write connection.
 */
final class RowWatch implements AutoCloseable {
  /**
   * The row locks of a write.
   *
   * @param kept the locks on what it has changed or refers to
   * @param awaited the locks on rows that it has only looked up. It waits for them, but keeps none
   * @param isExact whether {@code kept} has every row, each by its key
   */
  record Needs(List<Lock> kept, List<Lock> awaited, boolean isExact) {
    static final Needs NONE = new Needs(List.of(), List.of(), true);
    static final Needs UNKNOWN = new Needs(List.of(), List.of(), false);

    List<Lock> all() {
      List<Lock> all = new ArrayList<>(kept);
      all.addAll(awaited);
      return all;
    }
  }

  private final RowCapture capture;
  private final boolean foreignKeys;
  private final SnapshotReaders readers;
  private final Predicate<String> hasOwnRows;

  /** Shows the rows as they are committed; null until it is needed. */
  private SnapshotReader committed;

  /**
   * Starts watching a write that has no {@linkplain StepRanges#hasHiddenEffects hidden effects}.
   *
   * @param hasOwnRows whether earlier steps have let SQLite choose rowids in a table
   */
  RowWatch(
      StepRanges write,
      SqliteWriter writer,
      boolean foreignKeys,
      SnapshotReaders readers,
      Predicate<String> hasOwnRows) {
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
  Needs needs(CommandResult result, List<KeyRange> reads, List<KeyRange> changes)
      throws SQLException {
    List<Lock> awaited = missesRow(result) ? locksOf(capture.lookedUp(reads)) : List.of();
    if (!(result instanceof CommandResult.Executed)) {
      return new Needs(List.of(), awaited, true);
    }
    RowCapture.Rows rows = capture.finish(changes, foreignKeys);
    return new Needs(locksOf(rows), awaited, rows.isExact());
  }

  private static boolean missesRow(CommandResult result) {
    return !(result instanceof CommandResult.Executed executed)
        || executed.results().stream()
            .flatMapToLong(each -> Arrays.stream(each.updateCounts()))
            .anyMatch(count -> count == 0);
  }

  private List<Lock> locksOf(RowCapture.Rows rows) throws SQLException {
    List<Lock> locks = new ArrayList<>();
    addStored(LockMode.CHANGED_ROW, rows.changed(), locks);
    addStored(LockMode.SHARED_ROW, rows.parents(), locks);
    rows.newKeys().forEach(key -> locks.add(Lock.newKey(key)));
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
