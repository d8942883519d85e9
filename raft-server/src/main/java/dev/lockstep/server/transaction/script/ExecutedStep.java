package dev.lockstep.server.transaction.script;

import com.google.common.collect.Iterables;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.sql.facts.rows.ChangeCapture;
import dev.lockstep.sql.facts.rows.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An executed step (one request) of an open transaction, with its read and write sets. Confined to
 * the thread that runs the transaction.
 */
public final class ExecutedStep {
  /**
   * The request's statements and the digest of their result, as written to the commit's log entry.
   */
  public Step step;

  /**
   * The source of a request without writes, whose latest translation {@link #step} has; or null.
   */
  public QuerySource source;

  /** The number of steps before this one. */
  public int position;

  /** The position of the ROLLBACK TO that has undone this step, if any. */
  int undoneAt = Integer.MAX_VALUE;

  /**
   * The number of statements that the transaction ran before this request. A replay needs the
   * number to reproduce the values of {@code random()}.
   */
  public final int firstStatement;

  /**
   * The analysis of the request's SQL, from which the key ranges in {@link #reads} can be computed
   * again. Null if those ranges did not come from analysing the SQL.
   */
  public StepRanges ranges;

  /** Whether this request consists only of queries that can run on a read-only connection. */
  public final boolean isPlainQuery;

  /** Whether this is a savepoint statement before the first write, which has seen no data. */
  public boolean isEmptySavepoint;

  /** The tables in which SQLite may assign rowids to rows that this request inserts. */
  Set<String> appendedTables;

  public List<KeyRange> reads;
  public List<KeyRange> changes = List.of();

  /**
   * For each table in which SQLite generated a declared or returned rowid for this request's new
   * rows, the range from the first such key upwards. For example, if the new rows got the keys 8
   * and 9, the range covers all keys from 8 on.
   */
  public List<KeyRange> tableEnds = List.of();

  /** Whether this request's result depends on an earlier write of its transaction. */
  public boolean needsOwnWrites;

  /** The tables from which this request has read new rows whose keys SQLite has chosen. */
  List<KeyRange> numberedTables = List.of();

  /** The text that the client sent, for reports of conflicts; null if it is unknown. */
  String clientSql;

  /** The rows that this write has produced; null for other steps, and in a script. */
  public ListedStep listed;

  /** Whether this request has locked rows with FOR UPDATE or FOR SHARE. */
  boolean locksRows;

  /**
   * The log index of the snapshot on which this request last ran, or -1 if it ran on the write
   * connection.
   */
  public long ranAt = -1;

  /**
   * The number of SQLite bytecode operations that this request took when it last ran on the write
   * connection.
   */
  public long operations;

  /** The most fuel that a run of this request has used. */
  public long fuel;

  /**
   * The table into which this request inserted rows with leader-allocated keys, or null. {@link
   * #lastKey} is the greatest of those keys.
   */
  public String keyedTable;

  public long lastKey;

  public ExecutedStep(Step step, int firstStatement, StepRanges ranges, List<KeyRange> reads) {
    this.step = step;
    this.firstStatement = firstStatement;
    this.ranges = ranges;
    this.reads = reads;
    this.isPlainQuery = StepRanges.arePlainQueries(step.statements());
    this.appendedTables = ranges == null || isPlainQuery ? Set.of() : ranges.appendedTables();
  }

  /**
   * Replaces the key ranges that this request read and changed with those captured during its
   * latest run.
   */
  public void renew(ChangeCapture.Effects effects) {
    changes = effects.changes();
    tableEnds = effects.tableEnds();
    reads = new ArrayList<>(effects.reads());
    if (!tableEnds.isEmpty() && ranges.exposesRowids()) {
      reads.addAll(tableEnds);
    }
  }

  /** Replaces this request's key ranges with all that it may touch under another schema. */
  public void predict(StepRanges analysed) {
    ranges = analysed;
    reads = analysed.reads();
    if (!isPlainQuery) {
      appendedTables = analysed.appendedTables();
      Stream<KeyRange> counters = changes.stream().filter(KeyRange::isCounter);
      changes = Stream.concat(analysed.coarseChanges().stream(), counters).toList();
    }
  }

  public boolean isSavepoint() {
    return step.statements().getFirst().kind() == StatementCommand.Kind.SAVEPOINT;
  }

  /** Whether this step names each stored row that it changes, and an earlier run has changed it. */
  public boolean changesOnly(List<KeyRange> earlier) {
    Set<KeyRange> rows =
        earlier.stream()
            .filter(KeyRange::namesRow)
            .map(KeyRange::rowAlone)
            .collect(Collectors.toSet());
    return changes.stream()
        .filter(change -> !change.isCounter())
        .filter(change -> change.table() == null || !appendedTables.contains(change.table()))
        .allMatch(change -> change.namesRow() && rows.contains(change.rowAlone()));
  }

  public boolean isUndone() {
    return undoneAt != Integer.MAX_VALUE;
  }

  boolean writes() {
    return !isPlainQuery && Iterables.any(step.statements(), StepRanges::writes);
  }

  /**
   * Returns the key ranges in which another transaction's write could change this request's result.
   * These are mainly the ranges that it read. If it may have seen a rowid that SQLite has chosen,
   * the whole table is included, because another insert would make SQLite choose a different one.
   */
  List<KeyRange> dependencies() {
    boolean showsOwnRowids = !tableEnds.isEmpty() && ranges.exposesRowids();
    if (numberedTables.isEmpty() && !showsOwnRowids) {
      return reads;
    }
    List<KeyRange> all = new ArrayList<>(numberedTables);
    if (showsOwnRowids) {
      tableEnds.forEach(end -> all.add(end.withAnyRowid()));
    }
    all.addAll(reads);
    return all;
  }

  /** Returns what this request has changed, and all that it could change on other data. */
  List<KeyRange> possibleChanges() {
    if (!writes()) {
      return List.of();
    }
    return ranges == null
        ? List.of(KeyRange.EVERYTHING)
        : Stream.concat(ranges.coarseChanges().stream(), changes.stream()).toList();
  }
}
