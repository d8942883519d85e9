package dev.lockstep.server.policy;

import dev.lockstep.sql.rows.KeyRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The first rows that a transaction has read by a unique key and then changed. A row is identified
 * by its change, because queries may name one row by several keys. Thread-safe.
 */
public final class RewrittenRows {
  private static final int READS_MAX = 64;

  /** The reads that no row accounts for yet. */
  private final List<KeyRange> reads = new ArrayList<>(0);

  private final Map<Integer, KeyRange> rowsByHash = new LinkedHashMap<>();

  /** Records a read that overlaps one of the changes that are added next. */
  public synchronized void addRead(KeyRange read) {
    if (read.isOneRow()
        && reads.size() + rowsByHash.size() < READS_MAX
        && reads.stream().noneMatch(known -> known.rowHash() == read.rowHash())) {
      reads.add(read);
    }
  }

  public synchronized void addChanges(List<KeyRange> changes) {
    for (int i = 0; i < changes.size() && !reads.isEmpty(); i++) {
      KeyRange change = changes.get(i);
      if (change.isOneRow() && !rowsByHash.containsKey(change.rowHash())) {
        KeyRange read = reads.stream().filter(change::overlaps).findFirst().orElse(null);
        if (reads.remove(read)) {
          rowsByHash.put(change.rowHash(), read);
        }
      }
    }
  }

  /** Returns the first read of each row. Its key, unlike the rowid, survives a reinsertion. */
  public synchronized List<KeyRange> rows() {
    return List.copyOf(rowsByHash.values());
  }
}
