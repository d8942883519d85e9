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
  /** The first log format with budgets. */
  public static final int FORMAT = 2;

  /** The format from which on replicas apply every command to its end. */
  public static final int UNCOUNTED_FORMAT = 3;

  /** The minimum budget of a command. */
  public static final long LEAST = 1_000_000;

  /** The budget per parameter row. */
  static final long EACH_ROW = 500;

  /** The minimum budget of a transaction's commit. */
  public static final long SCRIPT_LEAST = 10_000_000;

  /** The budget of a commit, as a multiple of the operations that its steps took. */
  private static final long SCRIPT_SPARE = 10;

  /** The budget of a write, as a multiple of the operations that its trial took. */
  private static final long SPARE = 2;

  private OperationBudget() {}

  /** Whether replicas count operations in the format that the cluster has agreed on. */
  public static boolean applies(StateConnection connection) {
    return connection.hasAgreedOn(FORMAT) && !connection.hasAgreedOn(UNCOUNTED_FORMAT);
  }

  /**
   * Returns the budget for a command, given its trial's operations. The margin allows for a
   * slightly different state, but stops endless loops.
   */
  public static long afterTrial(long operations) {
    return SPARE * operations + LEAST;
  }

  /** Returns the minimum budget after a trial, which may have been incomplete. */
  public static long untried(ExecuteCommand command) {
    return 10 * ofFormat(command);
  }

  /**
   * Returns the budget to put in a commit's command, or 0 if the default suffices.
   *
   * @param operations what its steps took when they last ran, one after the other
   */
  public static long afterSteps(long operations) {
    long operationsMax = SCRIPT_SPARE * operations;
    return operationsMax > SCRIPT_LEAST ? operationsMax : 0;
  }

  /** Returns the leader's budget for replaying steps, given their original operations. */
  public static long forReplay(long operations) {
    return Math.max(SCRIPT_LEAST, SCRIPT_SPARE * operations);
  }

  /** Returns the budget of a write or a commit. */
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
   * Returns the limit for a command that runs in a batch on cached statements. There the count may
   * be too high, or up to a tenth too low. A command above this limit is rerun alone.
   *
   * <p>A commit may count up to a tenth of its budget less where unchanged reads are skipped. With
   * a limit of half the budget, all replicas still reach the same result.
   */
  public static long unchecked(Command command) {
    long budget = of(command);
    return command instanceof TransactionCommand ? budget / 2 : budget - budget / 10;
  }
}
