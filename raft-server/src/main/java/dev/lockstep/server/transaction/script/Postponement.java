package dev.lockstep.server.transaction.script;

import com.google.common.collect.Iterables;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.state.TransactionStart;

/**
 * Says whether a step may run although the earlier steps of its transaction are not validated. A
 * job would otherwise run them all again whenever others' changes might concern them.
 *
 * <p>Such a step can see a newer state than the earlier ones did. READ COMMITTED allows that, but
 * if it certifies its queries, only to a step that returns no rows. At SERIALIZABLE only a
 * {@linkplain #isBlind blind insert} may, because it shows nothing of the state. The commit always
 * validates. Confined to the thread that runs the transaction.
 */
public final class Postponement {
  private final boolean isReadCommitted;
  private final boolean certifiesQueries;
  private boolean returnsRows;
  private boolean isBlindInsert;
  private boolean isForbidden;

  /** Whether the last step on the writer has left the validation to a later one. */
  private boolean isPending;

  public Postponement(TransactionStart start) {
    this.isReadCommitted = start.isolation() != Isolation.SERIALIZABLE;
    this.certifiesQueries = start.certifiesQueries();
  }

  /**
   * Whether an INSERT with a drawn key adds one row, and reads only the single rows that its
   * constraints check. It then shows its client no stored value.
   */
  public static boolean isBlind(NewStep step) {
    StepRanges insert = step.ranges();
    return insert.canCapture()
        && insert.ranges().getFirst().readsOnlyToCheck()
        && insert.parameterRows().size() == 1
        && insert.appendedTables().isEmpty()
        && Iterables.all(insert.reads(), read -> read.isOneRow() || read.isCounter());
  }

  public void setBlindInsert(boolean isBlind) {
    isBlindInsert = isBlind;
  }

  public boolean isBlindInsert() {
    return isBlindInsert;
  }

  /** Makes all further work validate, as the commit and the steps of a long transaction must. */
  public void forbid() {
    isForbidden = true;
  }

  /** Says whether the step in progress shows rows to the client. */
  public void setReturnsRows(boolean now) {
    returnsRows = now;
  }

  /** Whether the step in progress may postpone the validation. */
  public boolean isAllowed() {
    return isPossible() && (isBlindInsert || !certifiesQueries || !returnsRows);
  }

  /** Whether it may if it returns no rows. */
  public boolean isPossible() {
    return !isForbidden && (isReadCommitted || isBlindInsert);
  }

  /** Whether the step in progress postpones a validation that is known to be costly. */
  public boolean continues() {
    return isPending && isAllowed();
  }

  public void begin() {
    isPending = true;
  }

  public void end() {
    isPending = false;
  }

  /**
   * Whether a blind insert must run again after a validation. Its error does show the state, and a
   * conflict must not be reported as a duplicate. The insert then ceases to count as blind.
   */
  public boolean discards(CommandResult result) {
    boolean discards = isPending && isBlindInsert && result instanceof CommandResult.Failed;
    isBlindInsert &= !discards;
    return discards;
  }
}
