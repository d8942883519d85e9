package dev.lockstep.server.legacy;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.FirstFormat;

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

  /** The number of SQLite operations that even the smallest command may execute. */
  public static final long LEAST = 1_000_000;

  /** The number of SQLite operations allowed for each row of parameters in a batch. */
  static final long EACH_ROW = 500;

  /**
   * Replicas re-execute a transaction's statements when it commits, under a limit on the number of
   * SQLite bytecode operations. That limit is never lower than this value.
   */
  public static final long SCRIPT_LEAST = 10_000_000;

  /**
   * A safety factor: when a transaction is re-executed at commit, it may use this multiple of the
   * SQLite bytecode operations that its statements needed the first time.
   */
  private static final long SCRIPT_SPARE = 10;

  /**
   * A safety factor: when a write is applied, it may execute this multiple of the SQLite operations
   * that it needed in a trial run on the leader.
   */
  private static final long SPARE = 2;

  private OperationBudget() {}

  /**
   * Whether the cluster's current log format makes replicas count and limit each command's SQLite
   * operations.
   */
  public static boolean applies(StateConnection connection) {
    return connection.hasAgreedOn(FirstFormat.OPERATION_BUDGETS)
        && !connection.hasAgreedOn(FirstFormat.UNCOUNTED_OPERATIONS);
  }

  /**
   * Returns how many SQLite operations a write may execute when it is applied, given how many it
   * took in a trial run on the leader. The limit is higher than the measured count, since the data
   * may have changed slightly, but still stops an endless loop.
   */
  public static long afterTrial(long operations) {
    return SPARE * operations + LEAST;
  }

  /**
   * Returns the lowest limit on SQLite operations that the leader sets for this write. The leader
   * normally derives the limit from a trial run of the write, but a trial that ended early would
   * give too low a limit.
   */
  public static long untried(ExecuteCommand command) {
    return 10 * ofFormat(command);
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
   * Returns how many SQLite operations a command may use before it must be rerun alone to get an
   * exact count. Commands normally run in batches on cached statements, where the count may be too
   * high, or up to 10% too low. The result is therefore the command's real limit minus a safety
   * margin of 10%.
   *
   * <p>For a transaction the margin is 50%. Replicas of an older version may skip queries whose
   * data has not changed, and so count up to another 10% of the limit less. With a smaller margin,
   * replicas could disagree on the result.
   */
  public static long unchecked(Command command) {
    long budget = of(command);
    return command instanceof TransactionCommand ? budget / 2 : budget - budget / 10;
  }
}
