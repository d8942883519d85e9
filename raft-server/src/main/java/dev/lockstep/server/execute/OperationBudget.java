package dev.lockstep.server.execute;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.state.StateConnection;

/**
 * How many of SQLite's operations a command of format 2 may take. The numbers are a part of that
 * format and never change.
 *
 * <p>The count differs between versions of SQLite, so from format 3 on no replica counts. The
 * leader runs a write first instead, unless its program is plainly short.
 *
 * <p>An INSERT by key takes some 30 operations, an UPDATE of a million rows 9 million; a second
 * runs 1 to 35 million. The count is exact to 1,000 operations.
 */
public final class OperationBudget {
  /** The log's format from which on there are budgets. */
  public static final int FORMAT = 2;

  /** The format from which on replicas apply every command to its end. */
  public static final int UNCOUNTED_FORMAT = 3;

  /** Every command may take so many. */
  public static final long LEAST = 1_000_000;

  /** Every row of parameters may take so many, if that is more. */
  static final long EACH_ROW = 500;

  /** The commit of every transaction may take so many. */
  public static final long SCRIPT_LEAST = 10_000_000;

  /** The commit of a transaction may take so many times what its steps took, if that is more. */
  private static final long SCRIPT_SPARE = 10;

  /** A write that was tried may take so many times what it took. */
  private static final long SPARE = 2;

  private OperationBudget() {}

  /** Whether replicas count operations in the format that the cluster has agreed on. */
  public static boolean applies(StateConnection connection) {
    return connection.hasAgreedOn(FORMAT) && !connection.hasAgreedOn(UNCOUNTED_FORMAT);
  }

  /**
   * What to allow a command that took so many operations where it was tried. In its place in the
   * log it finds the same state, or nearly; what it cannot do is go on for ever.
   */
  public static long afterTrial(long operations) {
    return SPARE * operations + LEAST;
  }

  /** What to allow a command at least after a trial, which may not have come to its end. */
  public static long untried(ExecuteCommand command) {
    return 10 * ofFormat(command);
  }

  /**
   * What the command of a commit must say that it may take; 0 if that is what every one may.
   *
   * @param operations what its steps took when they last ran, one after the other
   */
  public static long afterSteps(long operations) {
    long operationsMax = SCRIPT_SPARE * operations;
    return operationsMax > SCRIPT_LEAST ? operationsMax : 0;
  }

  /** What the leader allows steps that it runs again, and that have taken so many operations. */
  public static long forReplay(long operations) {
    return Math.max(SCRIPT_LEAST, SCRIPT_SPARE * operations);
  }

  /** What a command with statements may take. */
  public static long of(Command command) {
    if (command instanceof TransactionCommand transaction) {
      return transaction.operationsMax() > 0 ? transaction.operationsMax() : SCRIPT_LEAST;
    }
    ExecuteCommand execute = (ExecuteCommand) command;
    return execute.operationsMax() > 0 ? execute.operationsMax() : ofFormat(execute);
  }

  private static long ofFormat(ExecuteCommand command) {
    long rows = 0;
    for (StatementCommand statement : command.statements()) {
      rows += statement.call().parameterRows().size();
    }
    return Math.max(LEAST, rows * EACH_ROW);
  }

  /**
   * What a command may take that runs together with others, on statements compiled before: their
   * count may be too high, and never is by more than a tenth too low. Who takes more is run again
   * alone.
   *
   * <p>A script takes less where reads are passed over that have not changed: at most what they
   * took before the commit, which is a tenth of the budget. At half of it all replicas agree that
   * it must be counted, or that it need not.
   */
  public static long unchecked(Command command) {
    long budget = of(command);
    return command instanceof TransactionCommand ? budget / 2 : budget - budget / 10;
  }
}
