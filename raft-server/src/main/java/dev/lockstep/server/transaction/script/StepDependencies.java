package dev.lockstep.server.transaction.script;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RangeIndex;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Which steps of a transaction depend on which. A step <i>needs</i> the earlier writes that overlap
 * its reads, and is <i>affected</i> by a change that overlaps them. Both are looked up in indexes,
 * so the work for a step does not grow with the number of unrelated steps.
 *
 * <p>Steps are named by their positions. Confined to the thread that runs the transaction.
 */
public final class StepDependencies {
  private static final Pattern OID = Pattern.compile("\\boid\\b");

  /** A step with more reads is not searched for one that it has changed. */
  private static final int SEARCHED_READS_MAX = 64;

  /** The writes to one table. */
  private static final class Target {
    final BitSet writes = new BitSet(0);

    /** The greatest key drawn for them, or -1 if one of them is no insert with drawn keys. */
    long greatestKey;
  }

  private final List<ExecutedStep> steps;
  private boolean isStandardMode;

  /** The steps that are no plain queries: writes and savepoint statements. */
  private final BitSet effective = new BitSet(0);

  private final BitSet writes = new BitSet(0);
  private final BitSet withTableEnds = new BitSet(0);
  private final Map<String, Target> targets = new HashMap<>(0);
  private final Set<String> appendedTables = new HashSet<>(0);

  /** The steps that a ROLLBACK TO has undone. */
  private final BitSet undone = new BitSet(0);

  // The indexes are filled when they are searched. Each holds the steps below its count.
  private StepIndex byChange = new StepIndex();
  private int byChangeCount;
  private StepIndex byRead = new StepIndex();
  private int byReadCount;

  StepDependencies(List<ExecutedStep> steps) {
    this.steps = steps;
  }

  public void setStandardMode(boolean isStandard) {
    isStandardMode = isStandard;
  }

  /** Call after a step was added, or has got other key ranges. */
  public void note(ExecutedStep step) {
    int position = step.position;
    effective.set(position, !step.isPlainQuery);
    writes.set(position, step.writes());
    appendedTables.addAll(step.appendedTables);
    if (!step.tableEnds.isEmpty()) {
      withTableEnds.set(position);
    }
    for (KeyRange change : step.changes) {
      Target target = targets.computeIfAbsent(change.table(), table -> new Target());
      target.writes.set(position);
      boolean isKeyed = step.keyedTable != null && step.keyedTable.equals(change.table());
      target.greatestKey =
          isKeyed && target.greatestKey >= 0 ? Math.max(target.greatestKey, step.lastKey) : -1;
    }
    if (position < byChangeCount) {
      indexChanges(step);
    }
    if (position < byReadCount) {
      indexReads(step);
    }
  }

  /** Call after a step has run again on other data, and its key ranges were found anew. */
  public void renew(ExecutedStep step) {
    noteNeeds(step, neededBy(step.reads, step.position, Set.of()));
    note(step);
  }

  /** Drops the indexed ranges, since those of another schema would slow every search down. */
  public void clearIndexes() {
    if (byChangeCount + byReadCount > 0) {
      byChange = new StepIndex();
      byRead = new StepIndex();
      byChangeCount = 0;
      byReadCount = 0;
    }
  }

  /** Call after the last step, a query, was removed. */
  void noteRemoval() {
    byChangeCount = Math.min(byChangeCount, steps.size());
    byReadCount = Math.min(byReadCount, steps.size());
  }

  /** Records that the last step, a ROLLBACK TO, has undone all steps after a savepoint. */
  public void undoAfter(int savepoint) {
    int rollback = steps.size() - 1;
    for (int i = undone.nextClearBit(savepoint + 1); i < rollback; i = undone.nextClearBit(i + 1)) {
      steps.get(i).undoneAt = rollback;
      undone.set(i);
    }
  }

  /**
   * A new row whose rowid SQLite has chosen matches any rowid. Its INSERT may run again, and then
   * gets a lower rowid if the table's last rows have been deleted meanwhile.
   */
  private void indexChanges(ExecutedStep step) {
    for (KeyRange change : step.changes) {
      boolean appended = change.table() != null && step.appendedTables.contains(change.table());
      byChange.add(appended ? change.withAnyRowid() : change, step.position);
    }
  }

  private void indexReads(ExecutedStep step) {
    step.dependencies().forEach(read -> byRead.add(read, step.position));
  }

  // ---- what a step needs

  /**
   * Returns the writes that a statement needs directly; {@link #withTheirNeeds} adds the others.
   *
   * @param before the statement's position
   * @param wholeTables tables in which it needs every write
   */
  BitSet neededBy(List<KeyRange> reads, int before, Set<String> wholeTables) {
    if (writes.isEmpty()) {
      return new BitSet(0);
    }
    if (reads.contains(KeyRange.EVERYTHING)) {
      // The statement might call changes(), which shows even a write that is empty or undone.
      return (undone.isEmpty() ? writes : effective).get(0, before);
    }
    for (; byChangeCount < steps.size(); byChangeCount++) {
      indexChanges(steps.get(byChangeCount));
    }
    BitSet needs = new BitSet(0);
    byChange.forEachOverlapping(reads, change -> addWriters(change, before, needs));
    wholeTables.forEach(table -> addWriters(table, before, needs));
    return needs;
  }

  /** Adds the writers of a range, back to the first that needs the earlier ones itself. */
  private void addWriters(StepIndex.Entry change, int before, BitSet needs) {
    for (int i = change.before(before); i >= 0; i = change.before(i)) {
      ExecutedStep write = steps.get(i);
      if (write.undoneAt > before) {
        needs.set(i);
        if (write.reads.size() <= SEARCHED_READS_MAX
            && Iterables.any(write.reads, change.range::overlaps)) {
          return;
        }
      }
    }
  }

  private void addWriters(String table, int before, BitSet needs) {
    Target target = targets.get(table);
    if (target == null) {
      return;
    }
    BitSet writers = target.writes.get(0, before);
    if (writers.intersects(undone)) {
      undone.stream().filter(i -> steps.get(i).undoneAt < before).forEach(writers::clear);
    }
    needs.or(writers);
  }

  /** Returns the tables in which a statement needs every write, since it depends on new rowids. */
  public Set<String> wholeTablesOf(StepRanges statement) {
    if (statement == null) {
      return Set.of();
    }
    Set<String> appended = statement.appendedTables();
    Set<String> tables = appended.isEmpty() || !statement.dependsOnRowids() ? Set.of() : appended;
    if (appendedTables.isEmpty() || !isStandardMode) {
      return tables;
    }
    Set<String> seen = new HashSet<>(0);
    for (String table : appendedTables) {
      if (statement.seesRowidsOf(table)) {
        seen.add(table);
      }
    }
    return seen.isEmpty() || !namesRowid(statement) ? tables : Sets.union(tables, seen);
  }

  /** A false match only costs time. */
  static boolean namesRowid(StepRanges step) {
    return Iterables.any(step.statements(), statement -> namesRowid(statement.call().sql()));
  }

  static boolean namesRowid(String text) {
    String sql = SqlNames.lower(text);
    return sql.contains("rowid") || (sql.contains("oid") && OID.matcher(sql).find());
  }

  /**
   * Returns some steps together with all that they need.
   *
   * @param inPlace steps that have run after the writes which overlap their reads
   */
  public BitSet withTheirNeeds(BitSet some, BitSet inPlace) {
    BitSet all = (BitSet) some.clone();
    Set<String> numbered = new HashSet<>(0);
    for (int i = all.length() - 1; i >= 0; i = all.previousSetBit(i - 1)) {
      ExecutedStep step = steps.get(i);
      if (!inPlace.get(i)) {
        all.or(neededBy(step.reads, i, wholeTablesOf(step.ranges)));
        if (step.reads.contains(KeyRange.EVERYTHING)) {
          return all;
        }
      }
      // A rowid that SQLite chooses depends on all earlier writes to its table. In the standard
      // mode, a rowid that is no key shows only to the statements that name it.
      if (!step.tableEnds.isEmpty() || !isStandardMode) {
        for (String table : step.appendedTables) {
          if (numbered.add(table)) {
            addWriters(table, i, all);
          }
        }
      }
    }
    return all;
  }

  /** Records in a step what follows from the writes that it needs directly. */
  public void noteNeeds(ExecutedStep step, BitSet needs) {
    step.needsOwnWrites |= !needs.isEmpty();
    if (needs.intersects(withTableEnds)) {
      Set<KeyRange> tables = new HashSet<>(step.numberedTables);
      needs.stream()
          .forEach(i -> steps.get(i).tableEnds.forEach(end -> tables.add(end.withAnyRowid())));
      step.numberedTables = List.copyOf(tables);
    }
  }

  /** Returns all writes and savepoint statements. */
  public BitSet effectiveSteps() {
    return (BitSet) effective.clone();
  }

  // ---- what a change affects

  /** Returns the steps whose results the changes of others could alter directly. */
  public BitSet readersOf(List<KeyRange> changes) {
    BitSet readers = new BitSet(0);
    addReaders(changes, -1, readers);
    return readers;
  }

  private void addReaders(List<KeyRange> changes, int after, BitSet readers) {
    if (changes.isEmpty()) {
      return;
    }
    for (; byReadCount < steps.size(); byReadCount++) {
      indexReads(steps.get(byReadCount));
    }
    Set<StepIndex.Entry> visited = new HashSet<>(0);
    byRead.forEachOverlapping(
        changes,
        read -> {
          if (visited.add(read)) {
            for (int i = read.before(steps.size()); i > after; i = read.before(i)) {
              readers.set(i);
            }
          }
        });
  }

  /**
   * Returns the steps to run again after the changes of others: the affected ones, and all that
   * those need. An affected write may now touch other rows, so it counts with all that it could
   * read and change.
   */
  public BitSet toRenew(List<KeyRange> changes) {
    BitSet affected = readersOf(changes);
    if (affected.isEmpty()) {
      return affected;
    }
    Set<KeyRange> followed = new HashSet<>(0);
    for (int i = affected.nextSetBit(0); i >= 0; i = affected.nextSetBit(i + 1)) {
      ExecutedStep step = steps.get(i);
      List<KeyRange> further = new ArrayList<>(step.possibleChanges());
      further.removeIf(change -> !followed.add(change));
      addReaders(further, i, affected);
    }
    BitSet all = (BitSet) affected.clone();
    if (affected.intersects(undone)) {
      // An undone step can only run among the savepoint statements around it.
      all.or(effective);
      return all;
    }
    affected.stream()
        .filter(i -> steps.get(i).ranges != null)
        .forEach(i -> all.or(neededBy(steps.get(i).ranges.reads(), i, Set.of())));
    return withTheirNeeds(all, new BitSet(0));
  }

  // ---- rowids and keys

  /**
   * Returns the ranges in which others must not insert, because a step's result depends on rows
   * whose rowids SQLite has chosen. That is a table's whole end if the rowids can show in the
   * result, and otherwise only its part within {@code reads}.
   *
   * @param directNeeds the writes that the reader needs directly, or null for all
   */
  public List<KeyRange> tableEnds(BitSet directNeeds, StepRanges reader, List<KeyRange> reads) {
    if (withTableEnds.isEmpty()) {
      return List.of();
    }
    BitSet needs = directNeeds == null ? null : withTheirNeeds(directNeeds, new BitSet(0));
    BitSet inserts = (BitSet) withTableEnds.clone();
    if (needs != null) {
      inserts.and(needs);
    }
    Map<KeyRange, Integer> lastCopiers = new HashMap<>(0);
    List<KeyRange> ends = new ArrayList<>(0);
    for (int i = inserts.nextSetBit(0); i >= 0; i = inserts.nextSetBit(i + 1)) {
      ExecutedStep insert = steps.get(i);
      for (KeyRange end : insert.tableEnds) {
        List<KeyRange> within = reads.stream().filter(end::overlaps).toList();
        boolean shows =
            needs == null
                || reader.seesRowidsOf(end.table())
                || insert.ranges.seesRowidsOf(end.table());
        boolean isCopied =
            needs != null
                && i
                    < lastCopiers.computeIfAbsent(
                        end.withAnyRowid(), all -> lastCopier(needs, end));
        if ((shows && !within.isEmpty()) || isCopied) {
          ends.add(end);
        } else {
          within.forEach(read -> ends.add(end.withKeysOf(read)));
        }
      }
    }
    return ends;
  }

  /** Returns the last needed write that may have stored rowids of this end elsewhere, or -1. */
  private int lastCopier(BitSet needs, KeyRange end) {
    for (int i = needs.length() - 1; i >= 0; i = needs.previousSetBit(i - 1)) {
      ExecutedStep write = steps.get(i);
      if (write.ranges != null
          && write.ranges.seesRowidsOf(end.table())
          && RangeIndex.anyMayOverlap(List.of(end), write.reads)) {
        return i;
      }
    }
    return -1;
  }

  /** Whether the transaction may have inserted a row into the table with a rowid of SQLite's. */
  boolean hasAppendedTo(String table) {
    return appendedTables.contains(table);
  }

  /**
   * Returns the greatest key that the leader has drawn for the transaction's inserts into a table.
   *
   * @return the key; 0 if the transaction has not written to the table; -1 if any of its writes to
   *     the table was not an insert with drawn keys
   */
  public long greatestDrawnKey(String table) {
    Target target = targets.get(table);
    return target == null ? 0 : target.greatestKey;
  }
}
