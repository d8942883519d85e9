package dev.lockstep.server.transaction.script;

import com.google.common.collect.Iterables;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.policy.TransactionPolicy;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.state.Conflict;
import dev.lockstep.sql.facts.rows.KeyRange;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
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
public final class ExecutedSteps {
  public final TransactionLimits limits;
  public final SchemaDependencies schema;
  private final ScriptSize size;
  private StepDependencies dependencies;

  private volatile List<ExecutedStep> steps = new ArrayList<>();
  private volatile int count;
  private int emptySavepoints;
  private boolean onlySelects = true;

  /** The client's text of the request in progress, or null. */
  private String clientSql;

  /** Lets the steps of a large transaction share equal texts. */
  private Map<String, String> clientTexts = new HashMap<>(0);

  private volatile boolean wrote;
  private volatile boolean onlyPlainReads = true;
  private volatile boolean definesSchema;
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
  public ExecutedSteps(
      TransactionLimits limits, SchemaDependencies schema, LongPredicate reserveMemory) {
    this.schema = schema;
    this.limits = limits;
    this.size = new ScriptSize(limits, reserveMemory);
    this.dependencies = new StepDependencies(steps);
  }

  /**
   * Checks that the transaction's limits allow one more request of this size, and reserves memory
   * for it. Returns the refusal, if any.
   */
  public Optional<StepOutcome> admit(int stepBytes) {
    return size.admit(count, stepBytes);
  }

  /** Frees the listed rows of all steps. */
  public void dropRows() {
    steps.forEach(step -> step.listed = null);
    size.freeHeap();
  }

  /** Reserves memory beside that of the script, or returns false if the node has none left. */
  public boolean reserveHeap(long bytes) {
    return size.addHeap(count, bytes);
  }

  /** Names the client's text for the next step; null if it is unknown. */
  public void expect(String sql) {
    clientSql = sql == null ? null : clientTexts.computeIfAbsent(sql, first -> sql);
  }

  /**
   * Whether the next step may name a rowid that is no column. A translation also names rowids for
   * itself, but only to find rows again within one statement.
   */
  public boolean mayNameRowid(StepRanges step) {
    return StepDependencies.namesRowid(step)
        && (clientSql == null
            || StepDependencies.namesRowid(clientSql)
            || Iterables.any(
                step.statements(), each -> each.rows() == StatementCommand.Rows.GENERATED_KEYS));
  }

  /** Describes the request in progress as the cause of a conflict. */
  public Conflict conflictOfRequest(List<KeyRange> reads) {
    return Conflict.of(clientSql, reads, Conflict.Remedy.RETRY);
  }

  /** Describes a step whose result has changed. */
  public Conflict conflictOf(ExecutedStep step) {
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

  /**
   * Appends an executed request to the transaction and updates the totals.
   *
   * @param statementsRun the number of statements that the transaction has run, including this
   *     request's
   * @param cpuNanos the CPU time that the request took
   */
  public void add(ExecutedStep taken, int stepBytes, int statementsRun, long cpuNanos) {
    taken.position = count;
    taken.clientSql = clientSql;
    steps.add(taken);
    dependencies.note(taken);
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
    }
  }

  public StepDependencies dependencies() {
    return dependencies;
  }

  /**
   * Gives a step the translation for the schema that a connection sees. Call before the step runs
   * there again, which shows whether its result is still the same.
   *
   * @return false if the step cannot have the same result; it is then unchanged
   */
  public boolean translate(ExecutedStep step, Connection connection, int schemaVersion)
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
    if (!size.grow(NewStep.bytesOf(replaced) - NewStep.bytesOf(step.step))) {
      return false;
    }
    step.step = replaced;
    step.source.adopt(there, schemaVersion);
    if (!former.meansSameAs(there)) {
      step.ranges = null;
      step.reads = List.of(KeyRange.EVERYTHING);
      dependencies.note(step);
    }
    return true;
  }

  /** Undoes the latest {@link #add}, which must have added a query. */
  public void removeLastQuery() {
    ExecutedStep query = steps.remove(steps.size() - 1);
    count = steps.size();
    size.removeLast();
    dependencies.noteRemoval();
    nextStatement = query.firstStatement;
    operations -= query.operations;
    onlyPlainReads |= dataSteps() == 0;
  }

  /** Returns the earlier writes that a new step with these reads needs directly. */
  public BitSet neededBy(List<KeyRange> reads, Set<String> wholeTables) {
    return dependencies.neededBy(reads, count, wholeTables);
  }

  /** See {@link StepDependencies#hasAppendedTo}. */
  public boolean hasAppendedTo(String table) {
    return dependencies.hasAppendedTo(table);
  }

  /** Returns the {@linkplain ExecutedStep#dependencies dependencies} of all requests. */
  public List<KeyRange> reads() {
    List<KeyRange> all = new ArrayList<>();
    steps.forEach(step -> all.addAll(step.dependencies()));
    return all;
  }

  /** Estimates the cost of running some steps again, in SQLite's operations. */
  public long costOf(BitSet some) {
    long sum = some.stream().mapToLong(i -> steps.get(i).operations).sum();
    return TransactionPolicy.costOf(some.cardinality(), sum);
  }

  /** Like {@link #costOf}, for all steps. */
  public long cost() {
    return TransactionPolicy.costOf(count, operations);
  }

  /**
   * Returns whether all of the transaction's requests last ran in the same place: on the write
   * connection, or on read-only connections that showed one and the same committed state.
   */
  public boolean ranOnSameSnapshot() {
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
  public List<KeyRange> changes() {
    List<KeyRange> changes = new ArrayList<>();
    steps.forEach(step -> changes.addAll(step.changes));
    return changes;
  }

  /**
   * Returns the latest log index at which all of the transaction's results are known to be still
   * correct.
   */
  public long validAt() {
    return validAt;
  }

  public void setValidAt(long index) {
    validAt = Math.max(validAt, index);
  }

  /**
   * Records that the transaction's results are known to be correct only up to the given log index.
   * Call when a query reads an older snapshot, because later log entries may have changed its rows.
   */
  public void limitValidAt(long index) {
    validAt = Math.min(validAt, index);
  }

  /** Returns the position that the next statement will have within the transaction. */
  public int nextStatement() {
    return nextStatement;
  }

  /** Returns the position of the statement that follows the request with this number. */
  public int statementAfter(int number) {
    return number + 1 < count ? steps.get(number + 1).firstStatement : nextStatement;
  }

  /** Returns the CPU time that the transaction's statements took, not counting replays. */
  public long processorNanos() {
    return processorNanos;
  }

  /**
   * Returns the number of SQLite bytecode operations that the transaction's statements took on the
   * write connection.
   */
  public long operations() {
    return operations;
  }

  /**
   * Replaces a request's count of SQLite bytecode operations with the count from its latest replay.
   */
  public void ranAgain(ExecutedStep step, long stepOperations) {
    operations += stepOperations - step.operations;
    step.operations = stepOperations;
  }

  /**
   * Records that a query such as SELECT FOR UPDATE has locked rows. The transaction then no longer
   * counts as read-only, and its commit must go through the Raft log.
   */
  public void noteLocking() {
    steps.get(count - 1).locksRows = true;
    onlyPlainReads = false;
  }

  /** Returns the fuel that the steps have used. */
  public long fuel() {
    long fuel = 0;
    for (ExecutedStep step : steps) {
      fuel += step.fuel;
    }
    return fuel;
  }

  /** Discards the recorded requests to free their memory. */
  public void drop() {
    steps = new ArrayList<>();
    dependencies = new StepDependencies(steps);
    clientTexts = new HashMap<>(0);
    size.drop();
  }

  public List<ExecutedStep> list() {
    return steps;
  }

  public int count() {
    return count;
  }

  /**
   * Returns the number of requests that may have seen data: all but savepoints before any write.
   */
  public int dataSteps() {
    return count - emptySavepoints;
  }

  /** Whether all statements were SELECTs that compiled. Anything else often precedes a write. */
  public boolean onlySelects() {
    return onlySelects;
  }

  public int bytes() {
    return size.bytes();
  }

  /** Whether the transaction has attempted a write. */
  public boolean wrote() {
    return wrote;
  }

  /**
   * Whether the transaction has run only non-locking queries, which can run on a read-only
   * snapshot, and savepoint statements.
   */
  public boolean onlyPlainReads() {
    return onlyPlainReads;
  }

  public boolean definesSchema() {
    return definesSchema;
  }
}
