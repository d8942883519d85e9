package dev.lockstep.server.transaction.rows;

import dev.lockstep.server.command.RowListing;
import dev.lockstep.server.execute.RowImages;
import dev.lockstep.server.transaction.script.RowKey;
import dev.lockstep.sql.facts.rows.RowLayout;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The stored rows that a transaction has written or locked, as they were at that moment. The commit
 * checks that they are still the same, which is the net under the row locks.
 */
final class OldRows {
  /** The rows of one table, which has another query once it has gained a column. */
  private static final class Group {
    final List<Long> rowids = new ArrayList<>(1);
    long digest;
  }

  private final Set<RowKey> known = new HashSet<>();
  private final Map<String, Group> byQuery = new LinkedHashMap<>();

  /** An upper bound for the encoded size. */
  private long bytes;

  boolean isEmpty() {
    return known.isEmpty();
  }

  boolean has(RowKey row) {
    return known.contains(row);
  }

  /** Adds a committed row, unless it is known. */
  void add(RowLayout layout, RowKey row, Object[] image) {
    if (!known.add(row)) {
      return;
    }
    if (!byQuery.containsKey(layout.query())) {
      byQuery.put(layout.query(), new Group());
      bytes += 3L * layout.query().length() + 2L * Long.BYTES;
    }
    Group group = byQuery.get(layout.query());
    group.rowids.add(row.id());
    group.digest += RowImages.hashOf(image);
    bytes += Long.BYTES + 2;
  }

  long bytes() {
    return bytes;
  }

  List<RowListing.OldRows> forEntry() {
    List<RowListing.OldRows> all = new ArrayList<>();
    byQuery.forEach(
        (query, rows) -> all.add(new RowListing.OldRows(query, rows.rowids, rows.digest)));
    return all;
  }
}
