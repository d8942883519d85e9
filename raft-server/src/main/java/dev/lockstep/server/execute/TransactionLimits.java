package dev.lockstep.server.execute;

import dev.lockstep.protocol.Limits;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.TransactionCommand;

/**
 * The limits of an open transaction on the leader.
 *
 * @param totalMillisMax time from its first request to its commit
 * @param idleMillisMax time between two requests of the client
 * @param turnMillisMax time that a request may wait for a lock
 * @param stepsMax requests
 * @param scriptBytesMax bytes of its encoded steps
 * @param resultBytesMax bytes of the rows that one request shows, at most {@link #RESULT_BYTES_MAX}
 */
public record TransactionLimits(
    long totalMillisMax,
    long idleMillisMax,
    long turnMillisMax,
    int stepsMax,
    int scriptBytesMax,
    int resultBytesMax) {
  /**
   * The limit on a step's result size. Equal on all nodes, since the error is a replicated result.
   */
  public static final int RESULT_BYTES_MAX = 15 << 20;

  /** The largest script that can be resumed on a member that reads only format 1. */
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
   * Whether a step has failed for these limits, which other nodes may not have: then it cannot be a
   * part of the script.
   */
  public boolean refuse(CommandResult result) {
    return resultBytesMax < RESULT_BYTES_MAX
        && result instanceof CommandResult.Failed failed
        && failed.sqlState().equals(StatementRefused.TOO_LARGE);
  }

  /** These limits, as far as all members of a cluster with this log format can follow. */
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
