package dev.lockstep.server.execute;

import dev.lockstep.protocol.Limits;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.TransactionCommand;

/**
 * The limits of an open transaction on the leader.
 *
 * @param totalMillisMax the maximum time from the first request to the commit, or {@link
 *     #NO_TIME_LIMIT}
 * @param idleMillisMax the maximum time between two requests
 * @param turnMillisMax the maximum time that a request may wait for a lock
 * @param stepsMax the maximum number of requests
 * @param scriptBytesMax the maximum total size of the encoded requests
 * @param resultBytesMax the maximum size of the rows that one request returns, at most {@link
 *     #RESULT_BYTES_MAX}
 */
public record TransactionLimits(
    long totalMillisMax,
    long idleMillisMax,
    long turnMillisMax,
    int stepsMax,
    int scriptBytesMax,
    int resultBytesMax) {
  /**
   * The maximum size of the rows returned by one request within a transaction. It must be equal on
   * all nodes, or replicas would disagree on whether the request failed.
   */
  public static final int RESULT_BYTES_MAX = 15 << 20;

  public static final long NO_TIME_LIMIT = Long.MAX_VALUE;

  public static final TransactionLimits DEFAULT =
      new TransactionLimits(
          NO_TIME_LIMIT,
          300_000,
          60_000,
          TransactionCommand.STEPS_MAX,
          Limits.SCRIPT_BYTES_MAX,
          RESULT_BYTES_MAX);

  public TransactionLimits {
    if (stepsMax > TransactionCommand.STEPS_MAX) {
      throw new IllegalArgumentException(
          stepsMax + " steps; a command has at most " + TransactionCommand.STEPS_MAX);
    }
  }

  /**
   * Whether a request failed as too large while {@code resultBytesMax} was set below its maximum.
   * Other nodes may not fail in the same way when they replay the transaction, so such a request
   * must not be recorded as part of it.
   */
  public boolean refuse(CommandResult result) {
    return resultBytesMax < RESULT_BYTES_MAX
        && result instanceof CommandResult.Failed failed
        && failed.sqlState().equals(StatementRefused.TOO_LARGE);
  }

  /** Returns the minimum of each of these limits and its counterpart in {@code max}. */
  public TransactionLimits cappedBy(TransactionLimits max) {
    return new TransactionLimits(
        Math.min(totalMillisMax, max.totalMillisMax),
        Math.min(idleMillisMax, max.idleMillisMax),
        Math.min(turnMillisMax, max.turnMillisMax),
        Math.min(stepsMax, max.stepsMax),
        Math.min(scriptBytesMax, max.scriptBytesMax),
        Math.min(resultBytesMax, max.resultBytesMax));
  }
}
