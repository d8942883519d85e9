package dev.lockstep.server.transaction;

import com.google.common.collect.Iterables;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RangeIndex;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The <i>bulk inserts</i> of a transaction: its {@linkplain #isSimple simple inserts} after the
 * first {@value #FIRST_POSITION} steps, as when a mapper saves many new objects.
 *
 * <p>Such a step needs few earlier ones, so the transaction need not become long and keep the
 * writer from others. For that, no work of a step may grow with their number: they are indexed,
 * take no range locks, and are not validated while further ones follow. Confined to the thread that
 * runs the transaction.
 */
final class BulkInserts {
  static final int FIRST_POSITION = 128;

  /** Finds a subquery of a table. A false match only costs time. */
  private static final Pattern READS_TABLE = Pattern.compile("(?i)\\bFROM\\b\\s*+[^(]");

  private record Row(KeyRange range, int position) {}

  /** The inserts into one table. */
  private static final class Target {
    final BitSet positions = new BitSet();

    /** The table's AUTOINCREMENT counter, which all of them change; or null. */
    KeyRange counter;

    long greatestKey;
  }

  private final BitSet positions = new BitSet(0);
  private final Map<String, Target> targets = new HashMap<>(0);
  private final RangeIndex<Row> rows = new RangeIndex<>(List.of(), Row::range);

  /**
   * Whether an INSERT with a drawn key adds one row, and reads only the single rows that its
   * constraints check. It is then quick on any data, and shows its client no stored value.
   */
  static boolean isSimple(NewStep step) {
    StepRanges insert = step.ranges();
    return step.cost().loops() != Loops.RECURSIVE
        && !step.cost().mayHang()
        && insert.canCapture()
        && !READS_TABLE.matcher(insert.statements().get(0).call().sql()).find()
        && insert.parameterRows().size() == 1
        && insert.appendedTables().isEmpty()
        && Iterables.all(insert.reads(), read -> read.isOneRow() || read.isCounter());
  }

  /** Whether a simple insert has changed nothing but a row and the counter of its table. */
  static boolean hasOnlyAddedRow(ExecutedStep insert) {
    return !insert.changes.isEmpty()
        && insert.tableEnds.isEmpty()
        && Iterables.all(
            insert.changes,
            change ->
                (change.isOneRow() || change.isCounter())
                    && change.table().equals(insert.keyedTable));
  }

  void add(int position, ExecutedStep insert) {
    Target target = targets.computeIfAbsent(insert.keyedTable, table -> new Target());
    positions.set(position);
    target.positions.set(position);
    target.greatestKey = Math.max(target.greatestKey, insert.lastKey);
    for (KeyRange change : insert.changes) {
      if (change.isCounter()) {
        target.counter = change;
      } else {
        rows.add(new Row(change, position));
      }
    }
  }

  boolean isEmpty() {
    return positions.isEmpty();
  }

  /** Returns the first position from the given one on that holds another kind of step. */
  int nextOther(int from) {
    return positions.nextClearBit(from);
  }

  /** Returns the positions of the inserts that the reads may see, or that go to these tables. */
  BitSet seenBy(List<KeyRange> reads, Set<String> wholeTables) {
    BitSet seen = new BitSet(0);
    for (int i = 0; !isEmpty() && i < reads.size(); i++) {
      rows.forEachOverlapping(reads.get(i), row -> seen.set(row.position()));
    }
    targets.forEach(
        (table, target) -> {
          if (wholeTables.contains(table)
              || (target.counter != null && Iterables.any(reads, target.counter::overlaps))) {
            seen.or(target.positions);
          }
        });
    return seen;
  }

  /** Returns the greatest key of the inserts into a table, or 0. */
  long greatestKey(String table) {
    Target target = targets.get(table);
    return target == null ? 0 : target.greatestKey;
  }
}
