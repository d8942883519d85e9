package dev.lockstep.server.execute;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;

/**
 * How many of SQLite's operations a command may take, so that every write ends, at the same
 * operation on all replicas. A part of the log's format: the numbers never change within one.
 *
 * <p>An INSERT by key takes some 30 operations, an UPDATE of a million rows 9 million; a second
 * runs 1 to 35 million. What needs more than its budget is run by the leader first, which then
 * allows it in the log what it has taken. The steps of a transaction have run there anyway: their
 * commit is allowed many times what they took, since others may have written meanwhile.
 *
 * <p>The count is exact to 1,000 operations. A replica that decides differently, with another
 * version of SQLite, is found at the next checkpoint, and rebuilds itself.
 */
public final class OperationBudget {
  /** The log's format from which on there are budgets. */
  public static final int FORMAT = 2;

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
