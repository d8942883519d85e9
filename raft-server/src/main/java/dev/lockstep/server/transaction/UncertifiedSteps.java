package dev.lockstep.server.transaction;

import com.google.common.collect.Iterables;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.SkippedInsert;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Lets a transaction at READ COMMITTED rely on its row locks instead of certification. A step whose
 * result only has to be right when it runs gets a weaker form, which is all that is replayed and
 * logged. The step keeps its certified form, and gets it back if the locks turn out to be broken.
 * Confined to the thread that runs the transaction.
 */
final class UncertifiedSteps {
  private final ExecutedSteps steps;
  private final RowLocks rows;
  private final boolean relies;
  private boolean hasAny;

  /** Whether a step's first run may have left other traces than a run of its weaker form would. */
  private boolean needsRerun;

  UncertifiedSteps(TransactionStart start, ExecutedSteps steps, RowLocks rows) {
    this.steps = steps;
    this.rows = rows;
    this.relies = !start.certifiesQueries();
  }

  /** Whether the next step may rely on row locks. */
  boolean areAllowed() {
    return relies && rows.areIntact();
  }

  /**
   * Whether a plain query may be left out. It stays certified if it reads by key rows that the
   * transaction has written, or may show rowids or copied values that are final only at the commit.
   *
   * @param isLong whether the transaction has not captured which rowids are keys
   */
  boolean mayLeaveOut(StepRanges query, boolean isLong) {
    if (!areAllowed()) {
      return false;
    }
    List<KeyRange> reads = query.reads();
    BitSet needs = steps.neededBy(reads, Set.of());
    if (needs.isEmpty()) {
      return true;
    } else if (Iterables.all(reads, KeyRange::isOneRow)) {
      return false;
    }
    List<ExecutedStep> writes = writesAmong(needs);
    return !mayShowChosenRowids(query, writes, isLong)
        && writes.stream().noneMatch(write -> Subqueries.giveValuesTo(write.ranges));
  }

  /** Returns the writes that a step needs, given those that it needs directly. */
  private List<ExecutedStep> writesAmong(BitSet needs) {
    return steps.dependencies().withTheirNeeds(needs, new BitSet(0)).stream()
        .mapToObj(steps.list()::get)
        .filter(step -> step.ranges != null)
        .toList();
  }

  /** Whether a statement's result may have a rowid that SQLite will choose anew at the commit. */
  boolean mayShowChosenRowids(StepRanges query, boolean isLong) {
    return mayShowChosenRowids(query, writesAmong(steps.neededBy(query.reads(), Set.of())), isLong);
  }

  private static boolean mayShowChosenRowids(
      StepRanges query, List<ExecutedStep> writes, boolean isLong) {
    return writes.stream()
        .flatMap(write -> write.appendedTables.stream())
        .distinct()
        .anyMatch(table -> query.seesRowidsOf(table) || mayHoldKeysOf(table, writes, isLong));
  }

  /** Whether one of the writes may have stored a key elsewhere that SQLite has chosen. */
  private static boolean mayHoldKeysOf(String table, List<ExecutedStep> writes, boolean isLong) {
    boolean hasKeys =
        isLong
            || writes.stream()
                .flatMap(write -> write.tableEnds.stream())
                .anyMatch(end -> table.equals(end.table()));
    return hasKeys && writes.stream().anyMatch(write -> write.ranges.seesRowidsOf(table));
  }

  /**
   * Replaces the last step, which has changed nothing, by a placeholder.
   *
   * @param nanos the processor time that the step has taken
   */
  void leaveOutLast(long nanos) {
    ExecutedStep last = last();
    int executions = steps.nextStatement() - last.firstStatement;
    if (executions == 0 || executions > Limits.BATCH_ROWS_MAX) {
      return;
    }
    Step step = last.step;
    StepRanges ranges = last.ranges;
    List<KeyRange> reads = last.reads;
    List<KeyRange> numberedTables = last.numberedTables;
    QuerySource source = last.source;
    weaken(
        last,
        () -> {
          last.step = step;
          last.ranges = ranges;
          // Every step must run on the leader before it enters the log, since DDL may have altered
          // it.
          last.reads = reads.isEmpty() ? List.of(KeyRange.EVERYTHING) : reads;
          last.numberedTables = numberedTables;
          last.source = source;
          steps.addProcessorNanos(nanos);
        });
    // Even a query can write to a full-text index.
    needsRerun |= !last.isPlainQuery || reads.contains(KeyRange.EVERYTHING);
    last.step = LeaderSteps.placeholder(executions);
    last.ranges = null;
    last.reads = List.of();
    last.numberedTables = List.of();
    last.source = null;
    steps.addProcessorNanos(-nanos);
    steps.ranAgain(last, 0);
    steps.dependencies().note(last);
  }

  /** Leaves a write out that has just failed. It has changed nothing, and need not fail again. */
  void leaveOutIfFailed(StepRanges step, StepOutcome outcome, boolean isLong) {
    if (outcome instanceof StepOutcome.Recorded
        && outcome.result() instanceof CommandResult.Failed
        && areAllowed()
        && step.writes()
        && !step.hasHiddenEffects()
        && last().certify == null
        && !mayShowChosenRowids(step, isLong)) {
      leaveOutLast(0);
    }
  }

  /**
   * If the last step is an INSERT that has changed nothing, keeps it from inserting at the commit.
   *
   * @param reservesKeys whether a table's keys are reserved, so that no later step depends on what
   *     a skipped row has done to its counter
   */
  void keepSkippedInsertEmpty(StepOutcome outcome, Predicate<String> reservesKeys) {
    if (FoundRows.countOf(outcome) != 0 || !areAllowed()) {
      return;
    }
    ExecutedStep last = last();
    if (last.certify != null
        || last.ranges == null
        || !last.ranges.canCapture()
        || last.ranges.ranges().get(0).usesSequences()
        || !Iterables.all(
            last.changes, change -> change.isCounter() && reservesKeys.test(change.table()))) {
      return;
    }
    String sql = last.step.statements().get(0).call().sql();
    SkippedInsert insert = SkippedInsert.of(sql);
    String empty = insert == null ? null : insert.withoutRows();
    if (empty != null && LockingStep.fits(empty) && steps.reserve(empty.length() - sql.length())) {
      rewriteLast(empty, sql, last.ranges);
    }
  }

  /** Replaces the last step, a query, by another that reads no more, if there is room. */
  void replaceLast(Step weaker) {
    ExecutedStep last = last();
    Step certified = last.step;
    if (steps.reserve(NewStep.bytesOf(weaker))) {
      last.step = weaker;
      weaken(last, () -> last.step = withCall(last.step, certified, true));
    }
  }

  /**
   * Gives the last step, a single write, a weaker text with the same result.
   *
   * @param certified the text for broken locks, which must fit into the script
   * @param ranges the ranges that belong to that text
   */
  void rewriteLast(String weaker, String certified, StepRanges ranges) {
    ExecutedStep last = last();
    needsRerun = true;
    last.step = withSql(last.step, weaker);
    weaken(
        last,
        () -> {
          // The text may format numbers, so replicas must confirm that they agree.
          last.step = withCall(last.step, withSql(last.step, certified), false);
          last.ranges = last.ranges == null ? null : ranges;
        });
  }

  private static Step withSql(Step step, String sql) {
    StatementCommand only = step.statements().get(0);
    StatementCall call = new StatementCall(sql, only.call().parameterRows());
    return new Step(List.of(only.withCall(call)), step.seen());
  }

  /** The statement keeps its other parts, since DDL may have renewed its digest of the schema. */
  private static Step withCall(Step step, Step other, boolean isPlain) {
    StatementCommand only = step.statements().get(0);
    return new Step(
        List.of(only.withCall(other.statements().get(0).call()).withPlain(only.plain() && isPlain)),
        other.seen());
  }

  private void weaken(ExecutedStep step, Runnable certify) {
    step.certify = certify;
    hasAny = true;
  }

  private ExecutedStep last() {
    return steps.list().get(steps.count() - 1);
  }

  /** Whether the leader must run the entry as replicas do, instead of committing in place. */
  boolean needRerun() {
    return needsRerun;
  }

  /** Whether any step has its weaker form. */
  boolean exist() {
    return hasAny;
  }

  /** Gives all steps their certified forms, none of which counts as validated. */
  void certifyAll() {
    rows.distrust();
    hasAny = false;
    for (ExecutedStep step : steps.list()) {
      if (step.certify != null) {
        step.certify.run();
        step.certify = null;
        steps.dependencies().note(step);
      }
    }
    steps.limitValidAt(-1);
  }
}
