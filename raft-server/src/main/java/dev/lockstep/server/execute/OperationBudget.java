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
  /** The first log format that limits how many SQLite operations a command may execute. */
  public static final int FORMAT = 2;

  /**
   * The first log format in which replicas run every command to completion, without counting
   * operations.
   */
  public static final int UNCOUNTED_FORMAT = 3;

  /** The number of SQLite operations that even the smallest command may execute. */
  public static final long LEAST = 1_000_000;

  /** The number of SQLite operations allowed for each row of parameters in a batch. */
  static final long EACH_ROW = 500;

  /** The minimum number of SQLite operations allowed for replaying a transaction at its commit. */
  public static final long SCRIPT_LEAST = 10_000_000;

  /**
   * A transaction's replay at commit may execute this many times the SQLite operations that its
   * statements originally took.
   */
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
   * Returns a lower bound for a write's limit on SQLite operations. The limit is normally derived
   * from the leader's trial run of the write. The lower bound is needed because that run may have
   * been incomplete.
   */
  public static long untried(ExecuteCommand command) {
    return 10 * ofFormat(command);
  }

  /**
   * Returns the limit on SQLite operations to store in a transaction's log entry, or 0 if the
   * default limit suffices.
   *
   * @param operations the number of SQLite operations that the transaction's requests used when
   *     they last ran in sequence
   */
  public static long afterSteps(long operations) {
    long operationsMax = SCRIPT_SPARE * operations;
    return operationsMax > SCRIPT_LEAST ? operationsMax : 0;
  }

  /**
   * Returns how many SQLite operations the leader may spend re-executing an open transaction's
   * statements, given how many they originally took.
   */
  public static long forReplay(long operations) {
    return Math.max(SCRIPT_LEAST, SCRIPT_SPARE * operations);
  }

  /**
   * Returns how many SQLite operations an autocommit write or a committed transaction may execute.
   */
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
   * Returns a reduced operation limit, for use when operations are counted only approximately. That
   * happens when a command runs in a batch on cached statements: the count may be too high, or up
   * to a tenth too low. A command that exceeds the reduced limit is rerun alone for an exact count.
   *
   * <p>A transaction gets only half of its budget. A replica of an older version may skip queries
   * whose data has not changed, which lowers its count by up to a tenth of the budget; without the
   * wider margin, replicas could disagree on the result.
   */
  public static long unchecked(Command command) {
    long budget = of(command);
    return command instanceof TransactionCommand ? budget / 2 : budget - budget / 10;
  }
}
