package dev.lockstep.server.transaction;

import com.google.common.collect.Iterables;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RangeIndex;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * The executed steps (client requests) of an open transaction, with their dependencies and memory
 * use. Only the thread that runs the transaction adds steps; any thread may read the count and the
 * flags.
 */
final class ExecutedSteps {

  /** More conflicting changes than this count as a change of everything. */
  private static final int CONFLICTS_MAX = 1_024;

  final TransactionLimits limits;
  final SchemaDependencies schema;
  private final ScriptSize size;
  private BulkInserts bulk = new BulkInserts();

  private volatile List<ExecutedStep> steps = new ArrayList<>();
  private volatile int count;
  private int emptySavepoints;
  private boolean onlySelects = true;
  private int simpleInserts;
  private long simpleInsertNanos;

  /** The positions of the steps that may have {@link ExecutedStep#tableEnds}. */
  private final BitSet withTableEnds = new BitSet(0);

  /** The client's text of the request in progress, or null. */
  private String clientSql;

  /** Lets the steps of a large transaction share equal texts. */
  private Map<String, String> clientTexts = new HashMap<>(0);

  private volatile boolean wrote;
  private volatile boolean onlyPlainReads = true;
  private volatile boolean definesSchema;
  private final Set<String> appendedTables = new HashSet<>(0);
  private int nextStatement;
  private long validAt;
  private long processorNanos;
  private long operations;

  /**
   * Creates an empty record of the requests (steps) that one transaction executes.
   *
   * @param reserveMemory tries to set the transaction's memory reservation to the given number of
   *     bytes
   */
  ExecutedSteps(TransactionLimits limits, SchemaDependencies schema, LongPredicate reserveMemory) {
    this.schema = schema;
    this.limits = limits;
    this.size = new ScriptSize(limits, reserveMemory);
  }

  /**
   * Checks that the transaction's limits allow one more request of this size, and reserves memory
   * for it. Returns the refusal, if any.
   */
  Optional<StepOutcome> admit(int stepBytes) {
    return size.admit(count, stepBytes);
  }

  /** Names the text that the client has sent for the next step. */
  void expect(String sql) {
    clientSql =
        count < BulkInserts.FIRST_POSITION ? sql : clientTexts.computeIfAbsent(sql, first -> sql);
  }

  /** Describes the request in progress as the cause of a conflict. */
  Conflict conflictOfRequest(List<KeyRange> reads) {
    return Conflict.of(clientSql, reads, Conflict.Remedy.RETRY);
  }

  /** Describes a step whose result has changed. */
  Conflict conflictOf(ExecutedStep step) {
    Conflict.Remedy remedy = Conflict.Remedy.RETRY;
    if (step.isPlainQuery && !step.locksRows) {
      boolean isBeforeWrites =
          steps.stream()
              .takeWhile(each -> each != step)
              .noneMatch(each -> each.writes() || each.locksRows);
      remedy = isBeforeWrites ? Conflict.Remedy.READ_COMMITTED : Conflict.Remedy.FOR_UPDATE;
    }
    return Conflict.of(step.clientSql, step.reads, remedy);
  }

  /** Whether a step that is about to be added becomes one of the {@link BulkInserts}. */
  boolean isBulk(ExecutedStep next) {
    return next.isSimpleInsert && count >= BulkInserts.FIRST_POSITION;
  }

  boolean hasBulkInserts() {
    return !bulk.isEmpty();
  }

  /**
   * Appends an executed request to the transaction and updates the totals.
   *
   * @param statementsRun the number of statements that the transaction has run, including this
   *     request's
   * @param cpuNanos the CPU time that the request took
   */
  void add(ExecutedStep taken, int stepBytes, int statementsRun, long cpuNanos) {
    if (isBulk(taken)) {
      bulk.add(count, taken);
    }
    if (taken.isSimpleInsert) {
      simpleInserts++;
      simpleInsertNanos += cpuNanos;
    }
    taken.clientSql = clientSql;
    steps.add(taken);
    noteRanges(count);
    schema.record(taken);
    count = steps.size();
    size.add(steps, stepBytes);
    nextStatement = statementsRun;
    processorNanos += cpuNanos;
    operations += taken.operations;
    definesSchema |= ScriptContext.containsDefinition(taken.step.statements());
    onlyPlainReads &= taken.isPlainQuery || taken.isEmptySavepoint;
    onlySelects = onlySelects && Iterables.all(taken.step.statements(), StepRanges::isSelect);
    emptySavepoints += taken.isEmptySavepoint ? 1 : 0;
    if (taken.writes()) {
      wrote = true;
      appendedTables.addAll(taken.ranges.appendedTables());
    }
  }

  /** Call after the key ranges of the step at this position were found. */
  void noteRanges(int position) {
    if (!steps.get(position).tableEnds.isEmpty()) {
      withTableEnds.set(position);
    }
  }

  /**
   * Gives a step the translation for the schema that a connection sees. Call before the step runs
   * there again, which shows whether its result is still the same.
   *
   * @return false if the step cannot have the same result; it is then unchanged
   */
  boolean translate(ExecutedStep step, Connection connection, int schemaVersion)
      throws SQLException {
    if (step.source == null || !step.source.isOutdated(schemaVersion)) {
      return true;
    }
    Translation former = step.source.latest();
    Translation there = step.source.translate(connection, schemaVersion);
    List<StatementCommand> statements = former.replaceBy(there, step.step.statements());
    if (statements == null) {
      return false;
    }
    Step replaced = new Step(statements, step.step.seen());
    if (!size.grow(ScriptSize.bytesOf(replaced) - ScriptSize.bytesOf(step.step))) {
      return false;
    }
    step.step = replaced;
    step.source.adopt(there, schemaVersion);
    if (!former.meansSameAs(there)) {
      step.ranges = null;
      step.reads = List.of(KeyRange.EVERYTHING);
    }
    return true;
  }

  /** Undoes the latest {@link #add}, which must have added a query. */
  void removeLastQuery() {
    ExecutedStep query = steps.remove(steps.size() - 1);
    count = steps.size();
    size.removeLast();
    nextStatement = query.firstStatement;
    operations -= query.operations;
    onlyPlainReads |= dataSteps() == 0;
  }

  /**
   * Finds the transaction's earlier requests on which a new statement depends, and returns their
   * positions. The statement depends on each write to the key ranges in {@code reads}, and on
   * everything that those writes depend on.
   *
   * @param before only requests before this position are considered
   * @param wholeTables tables in which every earlier write counts as a dependency
   */
  BitSet neededBy(List<KeyRange> reads, int before, Set<String> wholeTables) {
    BitSet needs = new BitSet(0);
    if (!wrote) {
      return needs;
    }
    // A statement with unknown reads depends on every earlier write, even a write of zero rows: the
    // statement might call changes(), which returns the last write's row count.
    boolean all = reads.contains(KeyRange.EVERYTHING);
    RangeIndex<KeyRange> index = RangeIndex.of(reads);
    for (int i = bulk.nextOther(0); i < before; i = bulk.nextOther(i + 1)) {
      ExecutedStep earlier = steps.get(i);
      if (earlier.isPlainQuery) {
        continue;
      }
      if (all ? earlier.writes() : earlier.isSeenBy(index) || earlier.changesTable(wholeTables)) {
        addWithItsNeeds(needs, i);
      }
    }
    addBulkInserts(needs, reads, before, wholeTables);
    addForChosenRowids(needs, before);
    return needs;
  }

  private void addWithItsNeeds(BitSet needs, int position) {
    needs.set(position);
    steps.get(position).needs.forEach(needs::set);
  }

  private void addBulkInserts(BitSet needs, List<KeyRange> reads, int before, Set<String> tables) {
    if (!bulk.isEmpty()) {
      bulk.seenBy(reads, tables).stream()
          .filter(i -> i < before)
          .forEach(i -> addWithItsNeeds(needs, i));
    }
  }

  /**
   * Extends {@code needs}, the requests to replay, so that SQLite assigns the same rowids as
   * before. The next rowid depends on all earlier writes to a table. So if one write to a table
   * with assigned rowids is replayed, all of them must be.
   */
  private void addForChosenRowids(BitSet needs, int before) {
    Set<String> tables = new HashSet<>(0);
    while (!needs.isEmpty() && !appendedTables.isEmpty()) {
      int known = tables.size();
      needs.stream()
          .forEach(i -> steps.get(i).changes.forEach(change -> tables.add(change.table())));
      tables.retainAll(appendedTables);
      if (tables.size() == known) {
        return;
      }
      for (int i = bulk.nextOther(0); i < before; i = bulk.nextOther(i + 1)) {
        if (steps.get(i).changesTable(tables)) {
          addWithItsNeeds(needs, i);
        }
      }
      addBulkInserts(needs, List.of(), before, tables);
    }
  }

  /**
   * Returns the ranges in which others must not insert, because a request's result depends on rows
   * whose rowids SQLite has chosen. That is a table's whole end if the rowids can show in the
   * result, and otherwise only its part within {@code reads}.
   *
   * @param needs the positions of the requests that the reader needs, or null for all
   */
  List<KeyRange> tableEnds(BitSet needs, StepRanges reader, List<KeyRange> reads) {
    List<KeyRange> ends = new ArrayList<>(0);
    for (int i = withTableEnds.nextSetBit(0); i >= 0; i = withTableEnds.nextSetBit(i + 1)) {
      if (needs != null && !needs.get(i)) {
        continue;
      }
      ExecutedStep insert = steps.get(i);
      for (KeyRange end : insert.tableEnds) {
        List<KeyRange> within = reads.stream().filter(end::overlaps).toList();
        boolean shows =
            needs == null
                || reader.seesRowidsOf(end.table())
                || insert.ranges.seesRowidsOf(end.table());
        if ((shows && !within.isEmpty()) || (needs != null && mayCopyRowids(needs, i, end))) {
          ends.add(end);
        } else {
          within.forEach(read -> ends.add(end.withKeysOf(read)));
        }
      }
    }
    return ends;
  }

  /** Whether a needed write may have stored the rowids of the insert at this position elsewhere. */
  private boolean mayCopyRowids(BitSet needs, int insert, KeyRange end) {
    return needs.stream()
        .filter(i -> i > insert)
        .mapToObj(steps::get)
        .anyMatch(
            write ->
                write.ranges.seesRowidsOf(end.table())
                    && Iterables.any(write.reads, end::overlaps));
  }

  /**
   * Whether the transaction may have inserted a row into this table and let SQLite assign the
   * rowid.
   */
  boolean hasAppendedTo(String table) {
    return appendedTables.contains(table);
  }

  /**
   * Returns the key ranges in which another transaction's write could change this request's result.
   * These are mainly the ranges that the request read. If it may have seen the rowid that SQLite
   * assigned to a new row, all rowids of that table are included, because a concurrent insert would
   * make SQLite assign a different rowid.
   */
  List<KeyRange> dependenciesOf(ExecutedStep step) {
    if (appendedTables.isEmpty() || (step.needs.isEmpty() && step.tableEnds.isEmpty())) {
      return step.reads;
    }
    List<KeyRange> ends = new ArrayList<>(0);
    step.needs.forEach(i -> ends.addAll(steps.get(i).tableEnds));
    if (!step.tableEnds.isEmpty() && step.ranges.exposesRowids()) {
      ends.addAll(step.tableEnds);
    }
    ends.replaceAll(KeyRange::withAnyRowid);
    ends.addAll(step.reads);
    return ends;
  }

  /**
   * Returns those changes that could alter a result that the transaction has already returned, or
   * {@link KeyRange#EVERYTHING} if there are many.
   */
  List<KeyRange> conflictsAmong(List<KeyRange> changes) {
    return changes.isEmpty() ? changes : overlapping(changes, dependencies());
  }

  /** Whether the changes could alter the result of a step that is none of the bulk inserts. */
  boolean conflictsBesideBulkInserts(List<KeyRange> changes) {
    if (changes.isEmpty()) {
      return false;
    }
    List<KeyRange> reads = new ArrayList<>();
    for (int i = bulk.nextOther(0); i < count; i = bulk.nextOther(i + 1)) {
      ExecutedStep step = steps.get(i);
      if (bulk.isEmpty() || !step.isSimpleInsert) {
        reads.addAll(dependenciesOf(step));
      }
    }
    return !reads.isEmpty() && !overlapping(changes, reads).isEmpty();
  }

  private static List<KeyRange> overlapping(List<KeyRange> changes, List<KeyRange> reads) {
    RangeIndex<KeyRange> index = RangeIndex.of(reads);
    List<KeyRange> conflicts =
        changes.stream().filter(index::mayOverlap).limit(CONFLICTS_MAX + 1).toList();
    return conflicts.size() > CONFLICTS_MAX ? List.of(KeyRange.EVERYTHING) : conflicts;
  }

  /** Returns the {@linkplain #dependenciesOf dependencies} of all requests. */
  List<KeyRange> dependencies() {
    List<KeyRange> all = new ArrayList<>();
    steps.forEach(step -> all.addAll(dependenciesOf(step)));
    return all;
  }

  /**
   * Returns whether all of the transaction's requests last ran in the same place: on the write
   * connection, or on read-only connections that showed one and the same committed state.
   */
  boolean ranOnSameSnapshot() {
    ExecutedStep previous = null;
    for (ExecutedStep step : steps) {
      if (step.isEmptySavepoint) {
        continue;
      }
      if (previous != null && step.ranAt != previous.ranAt) {
        return false;
      }
      previous = step;
    }
    return true;
  }

  /** Returns the key ranges that the transaction has changed so far. */
  List<KeyRange> changes() {
    List<KeyRange> changes = new ArrayList<>();
    steps.forEach(step -> changes.addAll(step.changes));
    return changes;
  }

  /**
   * Returns the latest log index at which all of the transaction's results are known to be still
   * correct.
   */
  long validAt() {
    return validAt;
  }

  void setValidAt(long index) {
    validAt = Math.max(validAt, index);
  }

  /**
   * Records that the transaction's results are known to be correct only up to the given log index.
   * Call when a query reads an older snapshot, because later log entries may have changed its rows.
   */
  void limitValidAt(long index) {
    validAt = Math.min(validAt, index);
  }

  /** Returns the position that the next statement will have within the transaction. */
  int nextStatement() {
    return nextStatement;
  }

  /** Returns the position of the statement that follows the request with this number. */
  int statementAfter(int number) {
    return number + 1 < count ? steps.get(number + 1).firstStatement : nextStatement;
  }

  /** Returns the CPU time that the transaction's statements took, not counting replays. */
  long processorNanos() {
    return processorNanos;
  }

  /** Returns the number of steps that count towards becoming long: all but simple inserts. */
  int costlySteps() {
    return count - simpleInserts;
  }

  int simpleInserts() {
    return simpleInserts;
  }

  /** Returns the CPU time of the {@link #costlySteps}. */
  long costlyNanos() {
    return processorNanos - simpleInsertNanos;
  }

  /**
   * Returns the number of SQLite bytecode operations that the transaction's statements took on the
   * write connection.
   */
  long operations() {
    return operations;
  }

  /**
   * Replaces a request's count of SQLite bytecode operations with the count from its latest replay.
   */
  void ranAgain(ExecutedStep step, long stepOperations) {
    operations += stepOperations - step.operations;
    step.operations = stepOperations;
  }

  /**
   * Records that a query such as SELECT FOR UPDATE has locked rows. The transaction then no longer
   * counts as read-only, and its commit must go through the Raft log.
   */
  void noteLocking() {
    steps.get(count - 1).locksRows = true;
    onlyPlainReads = false;
  }

  /** Returns the fuel that the steps have used. */
  long fuel() {
    long fuel = 0;
    for (ExecutedStep step : steps) {
      fuel += step.fuel;
    }
    return fuel;
  }

  /** Discards the recorded requests to free their memory. */
  void drop() {
    steps = new ArrayList<>();
    bulk = new BulkInserts();
    clientTexts = new HashMap<>(0);
    size.drop();
  }

  List<ExecutedStep> list() {
    return steps;
  }

  int count() {
    return count;
  }

  /** Returns the number of requests that may have seen data: all but {@link EmptySavepoints}. */
  int dataSteps() {
    return count - emptySavepoints;
  }

  /** Whether all statements were SELECTs that compiled. Anything else often precedes a write. */
  boolean onlySelects() {
    return onlySelects;
  }

  boolean hasEmptySavepoints() {
    return emptySavepoints > 0;
  }

  int bytes() {
    return size.bytes();
  }

  /** Whether the transaction has attempted a write. */
  boolean wrote() {
    return wrote;
  }

  /**
   * Whether the transaction has run only non-locking queries, which can run on a read-only
   * snapshot, and {@link EmptySavepoints}.
   */
  boolean onlyPlainReads() {
    return onlyPlainReads;
  }

  boolean definesSchema() {
    return definesSchema;
  }

  /**
   * Returns the greatest primary key that the leader has generated for this transaction's inserts
   * into the table.
   *
   * @return the key; 0 if the transaction has not written to the table; -1 if any of its writes to
   *     the table was not an insert with leader-generated keys
   */
  long greatestDrawnKey(String table) {
    long greatest = bulk.greatestKey(table);
    for (int i = bulk.nextOther(0); i < count; i = bulk.nextOther(i + 1)) {
      ExecutedStep step = steps.get(i);
      if (step.changesTable(Set.of(table))) {
        if (!table.equals(step.keyedTable)) {
          return -1;
        }
        greatest = Math.max(greatest, step.lastKey);
      }
    }
    return greatest;
  }
}
