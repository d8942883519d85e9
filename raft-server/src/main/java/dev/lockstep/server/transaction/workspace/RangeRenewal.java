package dev.lockstep.server.transaction.workspace;

import com.google.common.collect.Iterables;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.state.Definitions;
import dev.lockstep.server.transaction.locking.RowLocks;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.ExecutedStep;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.StatementRanges;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/**
 * Keeps a transaction's key ranges true for the committed schema. After another client's DDL, the
 * steps that it concerns are analysed again, and all others keep their ranges. No step runs for
 * that: whether the results still hold is a matter of validation. Confined to the thread that runs
 * the transaction.
 */
public final class RangeRenewal {
  private final TransactionContext context;
  private final ExecutedSteps steps;
  private final RowLocks rows;

  /** The definitions for which the ranges of the executed steps hold. */
  private Definitions followed;

  /** The schema version under which the request in progress was analysed. */
  private int requestVersion;

  RangeRenewal(TransactionContext context, ExecutedSteps steps, RowLocks rows) {
    this.context = context;
    this.steps = steps;
    this.rows = rows;
    this.followed = context.writer.schema().definitions();
  }

  /** Finds the ranges of a new request. */
  public StepRanges ofRequest(List<StatementCommand> statements) throws SQLException {
    requestVersion = context.writer.schema().version();
    return analyse(statements);
  }

  /** Returns ranges of the request in progress as they are now. Call on the write connection. */
  public StepRanges current(StepRanges request) throws SQLException {
    return requestVersion == context.writer.schema().version()
        ? request
        : analyse(request.statements());
  }

  public StepRanges analyse(List<StatementCommand> statements) throws SQLException {
    // The analyzer sees only the committed schema. After DDL in this transaction, treat the key
    // ranges as unknown.
    return StepRanges.of(
        statements, steps.definesSchema() ? sql -> StatementRanges.OPAQUE : context::rangesOf);
  }

  /** Whether the executed steps may have other ranges than they had. */
  public boolean isDue() {
    return !followed.equals(context.writer.schema().definitions());
  }

  /**
   * Brings the ranges of the executed steps up to date. Call on the write connection.
   *
   * @return false if ranges can no longer describe the effects of a write
   */
  boolean renew() throws SQLException, Interrupted {
    Definitions now = context.writer.schema().definitions();
    boolean areKnown = true;
    if (steps.count() > 0 && isDue()) {

      if (!Iterables.all(rows.tables(), table -> now.keepsRowsOf(table, followed))) {
        // Others now name these rows differently, so their locks do not meet this transaction's.
        rows.noteGap();
        steps.schema.noteBrokenLocks();
      }
      areKnown = steps.definesSchema() || renewSteps(now.since(followed));
    }
    followed = now;

    return areKnown;
  }

  private boolean renewSteps(Definitions.Difference difference) throws SQLException, Interrupted {
    boolean areKnown = true;
    for (ExecutedStep step : steps.list()) {
      boolean hasRanges = step.ranges != null || !step.reads.isEmpty();
      if (hasRanges && concerns(difference, step)) {
        if (context.writer.connection().writer().isStopRequested()) {
          throw new Interrupted();
        }
        step.predict(analyse(step.step.statements()));
        areKnown &= !step.ranges.hasHiddenEffects();
        steps.dependencies().clearIndexes();
        steps.dependencies().note(step);
      }
    }
    return areKnown;
  }

  private static boolean concerns(Definitions.Difference difference, ExecutedStep step) {
    Set<String> changed = difference.relations();
    return Iterables.any(step.reads, read -> isAmong(read, changed))
        || (step.ranges != null && Iterables.any(changed, table -> touches(step.ranges, table)))
        || Iterables.any(step.step.statements(), each -> difference.isViewIn(each.call().sql()));
  }

  private static boolean touches(StepRanges step, String table) {
    return Iterables.any(step.ranges(), statement -> statement.touches(table));
  }

  private static boolean isAmong(KeyRange range, Set<String> tables) {
    return range.table() != null && tables.contains(range.table());
  }
}
