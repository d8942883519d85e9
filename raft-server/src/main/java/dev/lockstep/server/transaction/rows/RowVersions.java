package dev.lockstep.server.transaction.rows;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.lockstep.server.execute.NewRows;
import dev.lockstep.server.transaction.script.ExecutedStep;
import dev.lockstep.server.transaction.script.RowKey;
import dev.lockstep.sql.facts.rows.RowLayout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The rows that a transaction has written, as its steps have left them. */
final class RowVersions {
  /**
   * A row after a step.
   *
   * @param image null if the step has deleted the row
   */
  record Version(ExecutedStep step, Object[] image, Version earlier) {}

  private final Map<RowKey, Version> versions = new HashMap<>();

  /** The tables that have rows whose rowids SQLite chooses, with whether a column is that rowid. */
  private final Map<String, Boolean> withNewRows = new HashMap<>(0);

  /** The new rows that have had each rowid in the open SQLite transaction. */
  private final ListMultimap<RowKey, RowKey> byRowid = ArrayListMultimap.create(0, 1);

  /** The new rows in that transaction that {@link #byRowid} lacks so far. */
  private final List<RowKey> unindexed = new ArrayList<>(0);

  /** Returns the latest version that no ROLLBACK TO has undone, or null. */
  Version of(RowKey row) {
    Version version = versions.get(row);
    while (version != null && version.step.isUndone()) {
      version = version.earlier;
    }
    return version;
  }

  void add(RowKey row, ExecutedStep step, Object[] image) {
    versions.put(row, new Version(step, image, of(row)));
  }

  void noteNewRowsIn(RowLayout layout) {
    withNewRows.put(layout.table(), layout.hasDeclaredRowid());
  }

  Map<String, Boolean> tablesWithNewRows() {
    return withNewRows;
  }

  /** Records that the open SQLite transaction has got these new rows. */
  void noteInPlace(List<RowKey> newRows) {
    unindexed.addAll(newRows);
  }

  /** Records that a new SQLite transaction has begun. */
  void noteRestart() {
    byRowid.clear();
    unindexed.clear();
  }

  /** Returns the lasting name of the row that now has a rowid. */
  RowKey resolve(RowKey present, NewRows rowids) {
    if (!withNewRows.containsKey(present.table())) {
      return present;
    }
    unindexed.forEach(
        row -> byRowid.put(new RowKey(row.table(), rowids.rowidOf(row.id()), false), row));
    unindexed.clear();
    for (RowKey row : byRowid.get(present).reversed()) {
      Version version = of(row);
      if (version != null && version.image != null) {
        return row;
      }
    }
    return present;
  }
}
