package dev.lockstep.server.transaction;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RowCapture;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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

  /**
   * Starts watching a write that has no {@linkplain StepRanges#hasHiddenEffects hidden effects}.
   */
  RowWatch(StepRanges write, SqliteWriter writer, boolean foreignKeys) {
    this.capture = new RowCapture(writer, write.ranges(), write.appendedTables());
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

  private static List<Lock> locksOf(RowCapture.Rows rows) {
    List<Lock> locks = new ArrayList<>();
    rows.changed().forEach(row -> locks.add(new Lock(LockMode.CHANGED_ROW, row)));
    rows.parents().forEach(row -> locks.add(new Lock(LockMode.SHARED_ROW, row)));
    rows.newKeys().forEach(key -> locks.add(Lock.newKey(key)));
    return locks;
  }

  @Override
  public void close() {
    capture.close();
  }
}
