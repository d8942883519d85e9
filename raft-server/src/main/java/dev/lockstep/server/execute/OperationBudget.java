package dev.lockstep.server.execute;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.state.StateConnection;

/**
 * Limits the number of SQLite bytecode operations that a command may execute in log format 2. The
 * limits are part of that format and never change.
 *
 * <p>Counts differ between SQLite versions, so replicas do not count from format 3 on. Instead, the
 * leader runs each write first, unless its bytecode is obviously short.
 *
 * <p>An INSERT by key takes about 30 operations, and an UPDATE of a million rows about 9 million.
 * SQLite executes 1 to 35 million per second. Counts are accurate to 1,000 operations.
 */
public final class OperationBudget {
  /** The first log format with budgets. */
  public static final int FORMAT = 2;

  /**
   * The first log format in which replicas run every command to completion, without counting
   * operations.
   */
  public static final int UNCOUNTED_FORMAT = 3;

  /** The minimum budget of a command. */
  public static final long LEAST = 1_000_000;

  /** The budget per parameter row. */
  static final long EACH_ROW = 500;

  /** The minimum budget of a transaction's commit. */
  public static final long SCRIPT_LEAST = 10_000_000;

  /** The budget of a commit, as a multiple of the operations that its steps took. */
  private static final long SCRIPT_SPARE = 10;

  /**
   * The budget of a write, as a multiple of the operations that its trial run on the leader took.
   */
  private static final long SPARE = 2;

  private OperationBudget() {}

  /** Whether replicas count operations in the format that the cluster has agreed on. */
  public static boolean applies(StateConnection connection) {
    return connection.hasAgreedOn(FORMAT) && !connection.hasAgreedOn(UNCOUNTED_FORMAT);
  }

  /**
   * Returns the budget for a write whose trial run on the leader took this many operations. The
   * margin allows for slightly different data, but stops endless loops.
   */
  public static long afterTrial(long operations) {
    return SPARE * operations + LEAST;
  }

  /**
   * Returns a lower bound for the budget of a write after its trial run on the leader, since that
   * run may have been incomplete.
   */
  public static long untried(ExecuteCommand command) {
    return 10 * ofFormat(command);
  }

  /**
   * Returns the budget to put in a commit's command, or 0 if the default suffices.
   *
   * @param operations the number of SQLite operations that the transaction's requests used when
   *     they last ran in sequence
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
   * Returns the operation limit for a command that runs in a batch on cached statements, where the
   * count may be too high or up to a tenth too low. A command that exceeds this limit is rerun
   * alone for an exact count.
   *
   * <p>On a replica that skips unchanged reads, a commit's count may be lower by up to a tenth of
   * its budget. Limiting a commit to half of its budget ensures that all replicas still reach the
   * same result.
   */
  public static long unchecked(Command command) {
    long budget = of(command);
    return command instanceof TransactionCommand ? budget / 2 : budget - budget / 10;
  }
}
