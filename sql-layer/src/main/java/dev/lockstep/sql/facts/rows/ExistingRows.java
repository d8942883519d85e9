package dev.lockstep.sql.facts.rows;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the stored rows among the changes of a statement. FOR UPDATE treats these as locked. */
public final class ExistingRows {
  private ExistingRows() {}

  /**
   * Narrows a statement's changes. New rows are left out, and a range that stands for a large batch
   * or a long IN list is replaced by its unique keys.
   *
   * @param keysMax a range with more keys than this stays as it is
   */
  public static List<KeyRange> among(
      List<KeyRange> changes,
      StatementRanges statement,
      List<Object[]> parameterRows,
      int keysMax) {
    List<KeyRange> stored =
        changes.stream()
            .filter(change ->
                !change.isCounter() && !statement.insertOnlyTables.contains(change.table()))
            .toList();
    if (parameterRows.size() > keysMax || stored.stream().allMatch(KeyRange::isOneRow)) {
      return stored;
    }
    Set<KeyRange> given = new HashSet<>(stored);
    Set<KeyRange> narrowed = new LinkedHashSet<>(stored);
    Set<KeyRange> kept = new LinkedHashSet<>();
    for (RowWrite write : statement.writes) {
      if (write.mayChooseRowid(parameterRows)) {
        continue;
      }
      List<KeyRange> merged = Binding.bind(List.of(write.rows()), parameterRows, false).get(0);
      if (given.containsAll(merged)) {
        Set<KeyRange> keys = Binding.bindEach(write.rows(), parameterRows, keysMax - kept.size());
        merged.forEach(narrowed::remove);
        // SKIP LOCKED runs a query for each range, so each must be a lookup of one row.
        boolean areRows =
            keys != null
                && write.table().canBeSelected()
                && keys.stream().allMatch(KeyRange::isOneRow);
        kept.addAll(areRows ? keys : merged);
      }
    }
    narrowed.addAll(kept);
    return List.copyOf(narrowed);
  }
}
