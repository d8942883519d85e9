package dev.lockstep.server.transaction;

import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.sql.rows.ChangeCapture;
import dev.lockstep.sql.rows.KeyRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/** A step of an open transaction, with what it has read and changed. For the working thread. */
final class ExecutedStep {
  /** The step as it is written to the log. */
  final Step step;

  /** The number of its first statement in the script, on which {@code random()} depends. */
  final int firstStatement;

  /** Null if {@link #reads} was not derived from the SQL text, and so cannot be recomputed. */
  final StepRanges ranges;

  /** Whether it has only plain queries, which a reader can run. */
  final boolean isPlainQuery;

  /** The tables in which SQLite may choose rowids for it. */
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

  /** The index of the snapshot on which it has last run; -1 if it ran on the writer. */
  long ranAt = -1;

  /** SQLite's operations in its last run on the writer. */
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
