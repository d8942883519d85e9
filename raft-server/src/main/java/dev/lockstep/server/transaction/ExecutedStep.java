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
  /** What goes into the log. */
  final Step step;

  /** The number of its first statement in the script, on which {@code random()} depends. */
  final int firstStatement;

  /** Null if its {@link #reads} are not those of its text, and so cannot be found again. */
  final StepRanges ranges;

  /** Whether it has only plain queries, which a reader can run. */
  final boolean isPlainQuery;

  /** The tables in which SQLite may choose rowids for it. */
  private final Set<String> appendedTables;

  List<KeyRange> reads;
  List<KeyRange> changes = List.of();

  /** The rowids from those on that SQLite has chosen for it, where they are a declared column. */
  List<KeyRange> tableEnds = List.of();

  /** The numbers of the earlier steps without which it would show something else. */
  BitSet needs = new BitSet(0);

  /** The index of the snapshot on which it has last run; -1 if it ran on the writer. */
  long ranAt = -1;

  /** SQLite's operations in its last run on the writer. */
  long operations;

  /** The table for which the leader has drawn its keys, or null; and the last of them. */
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

  /** Takes what a write has read and changed in its latest run. */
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
   * Whether a later step of its transaction may see one of its changes. A rowid that SQLite has
   * chosen may turn out any other: it falls if the last rows are deleted before the commit.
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
