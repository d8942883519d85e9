package dev.lockstep.server.transaction.workspace;

import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.transaction.locking.RowLocks;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.rows.ListedRows;
import dev.lockstep.server.transaction.rows.StepListing;
import dev.lockstep.server.transaction.script.ExecutedStep;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.server.transaction.state.TransactionCounters;
import dev.lockstep.server.transaction.state.TransactionCounters.Event;
import dev.lockstep.server.transaction.state.TransactionStart;
import dev.lockstep.sql.runtime.FirstFormat;
import java.sql.SQLException;
import java.util.List;

/**
 * Decides between the two forms of a commit. A transaction that relies on its row locks lists its
 * rows for as long as it can, and then becomes a script for good. Confined to the thread that runs
 * the transaction.
 */
public final class CommitForm {
  private final TransactionCounters counters;
  private final ExecutedSteps steps;
  private final RowLocks locks;
  private final Runnable onScript;

  /** Null in a script. */
  private ListedRows listed;

  /**
   * Creates the form of a new transaction.
   *
   * @param onScript runs when the listed rows have been given up
   */
  CommitForm(
      TransactionContext context,
      TransactionStart start,
      ExecutedSteps steps,
      RowLocks locks,
      Runnable onScript) {
    this.counters = context.counters;
    this.steps = steps;
    this.locks = locks;
    this.onScript = onScript;
    boolean lists =
        !start.certifiesQueries() && context.replica.format() >= FirstFormat.LISTED_ROWS;
    this.listed = lists ? new ListedRows(context, steps) : null;
  }

  /** Whether the commit will store listed rows. Becomes a script if the row locks are broken. */
  public boolean listsRows() {
    if (listed != null && !locks.areIntact()) {
      becomeScript();
    }
    return listed != null;
  }

  /** Like {@link #listsRows}, given the step that is about to run. */
  public boolean listsRowsWith(StepRanges step) {
    if (listed != null
        && ((step.writes() && step.hasHiddenEffects()) || listed.maySeeNewRowids(step))) {
      becomeScript();
    }
    return listsRows();
  }

  /** Returns the rows, or null in a script. Unlike {@link #listsRows}, this changes nothing. */
  public ListedRows rows() {
    return listed;
  }

  /** Gives up the listed rows. All steps must then show the same results on one state. */
  public void becomeScript() {
    if (listed == null) {
      return;
    }
    if (listed.hasMetDefinition()) {
      steps.schema.noteBrokenLocks();
    }
    listed = null;
    counters.count(Event.BECAME_SCRIPT);
    steps.dropRows();
    onScript.run();
  }

  /** Becomes a script if others' DDL has outdated the rows. Call on the write connection. */
  void followSchema() throws SQLException {
    if (listsRows() && !listed.suitSchema()) {
      becomeScript();
    }
  }

  /**
   * Adds the rows that the last step has written and locked, or else becomes a script.
   *
   * @param rows null if the step has listed none
   * @param inPlace the context in which the step's effects still stand, or null
   */
  void addLastStep(boolean succeeded, StepListing rows, ScriptContext inPlace) throws SQLException {
    List<Lock> locked = locks.takeRecent();
    ExecutedStep step = steps.list().getLast();
    if (listsRows()) {
      // Only a long transaction runs its savepoint statements, and it keeps no track of them.
      boolean isListed =
          rows == null ? !succeeded || step.isPlainQuery : listed.add(step, rows, inPlace);
      if (!isListed || !listed.addLocked(locked)) {
        becomeScript();
      }
    }
  }

  /** Frees the rows of a transaction that has ended. */
  public void drop() {
    listed = null;
  }
}
