package dev.lockstep.server.execute;

import dev.lockstep.protocol.Limits;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.TransactionCommand;

/**
 * The limits of an open transaction on the leader.
 *
 * @param totalMillisMax the maximum time from the first request to the commit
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

  /**
   * The maximum encoded size of a transaction that can be resumed on a member that reads only log
   * format 1.
   */
  private static final int FORMAT_1_SCRIPT_BYTES_MAX = 12 << 20;

  public static final TransactionLimits DEFAULT =
      new TransactionLimits(
          600_000,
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
   * Whether the result is a failure caused by a lowered result size limit. Other nodes may not
   * reproduce that failure, so the request must not be recorded in the transaction.
   */
  public boolean refuse(CommandResult result) {
    return resultBytesMax < RESULT_BYTES_MAX
        && result instanceof CommandResult.Failed failed
        && failed.sqlState().equals(StatementRefused.TOO_LARGE);
  }

  /** Returns these limits, reduced to the transaction size that the given log format supports. */
  public TransactionLimits inFormat(int format) {
    int bytesMax =
        format > 1 ? scriptBytesMax : Math.min(scriptBytesMax, FORMAT_1_SCRIPT_BYTES_MAX);
    return new TransactionLimits(
        totalMillisMax, idleMillisMax, turnMillisMax, stepsMax, bytesMax, resultBytesMax);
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
