package dev.lockstep.server.transaction;

import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.sql.rows.ChangeCapture;
import dev.lockstep.sql.rows.KeyRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/**
 * An executed step (one request) of an open transaction, with its read and write sets. Confined to
 * the thread that runs the transaction.
 */
final class ExecutedStep {
  /** The step as it is written to the log. */
  final Step step;

  /**
   * The position of this step's first statement within the transaction. The values of {@code
   * random()} depend on this position.
   */
  final int firstStatement;

  /**
   * The key range analysis of the step's SQL. Null if {@link #reads} was not derived from the SQL
   * and therefore cannot be recomputed.
   */
  final StepRanges ranges;

  /** Whether the step consists only of queries that can run on a read-only connection. */
  final boolean isPlainQuery;

  /** The tables in which SQLite may assign rowids to rows that this step inserts. */
  private final Set<String> appendedTables;

  List<KeyRange> reads;
  List<KeyRange> changes = List.of();

  /**
   * Open-ended ranges starting at the rowids that SQLite assigned, if the rowid is a declared
   * column.
   */
  List<KeyRange> tableEnds = List.of();

  /** The numbers of the earlier steps on which this step's result depends. */
  BitSet needs = new BitSet(0);

  /**
   * The log index of the snapshot on which the step last ran, or -1 if it ran on the write
   * connection.
   */
  long ranAt = -1;

  /** The number of SQLite bytecode operations in the step's last run on the write connection. */
  long operations;

  /** The table for which the leader allocated keys up to {@link #lastKey}, or null. */
  String keyedTable;

  long lastKey;

  ExecutedStep(Step step, int firstStatement, StepRanges ranges, List<KeyRange> reads) {
    this.step = step;
    this.firstStatement = firstStatement;
    this.ranges = ranges;
    this.reads = reads;
    this.isPlainQuery = StepRanges.arePlainQueries(step.statements());
    this.appendedTables = ranges == null || isPlainQuery ? Set.of() : ranges.appendedTables();
  }

  /** Updates the read and write sets from the step's latest run. */
  void renew(ChangeCapture.Effects effects) {
    changes = effects.changes();
    tableEnds = effects.tableEnds();
    reads = new ArrayList<>(effects.reads());
    if (!tableEnds.isEmpty() && ranges.exposesRowids()) {
      reads.addAll(tableEnds);
    }
  }

  boolean writes() {
    return step.statements().stream().anyMatch(StepRanges::writes);
  }

  /**
   * Whether later reads may see this step's changes. A rowid assigned by SQLite matches any rowid,
   * because it decreases if the table's last rows are deleted before the commit.
   */
  boolean isSeenBy(List<KeyRange> laterReads) {
    for (KeyRange change : changes) {
      boolean appended = change.table() != null && appendedTables.contains(change.table());
      if (KeyRange.anyOverlap(List.of(appended ? change.withAnyRowid() : change), laterReads)) {
        return true;
      }
    }
    return false;
  }

  boolean changesTable(Set<String> tables) {
    return changes.stream().anyMatch(change -> tables.contains(change.table()));
  }
}
