package dev.lockstep.server.transaction;

import dev.lockstep.protocol.Limits;
import dev.lockstep.server.execute.TransactionLimits;

/**
 * The leader's settings for open transactions. They may differ between nodes, since no replicated
 * result depends on them.
 *
 * @param limits what a single one may take at most
 * @param lendAfterMillis how long a transaction may be idle before others revoke its locks
 * @param turnMillis the same where other transactions have begun with the same SQL
 * @param stepMillisMax how long all of a transaction's steps together may keep commands from being
 *     applied, beyond the short times after which they are interrupted
 * @param proposedMax has no effect; programs may still give it
 * @param proposedBytesMax has no effect either
 */
public record TransactionOptions(
    TransactionLimits limits,
    long lendAfterMillis,
    long turnMillis,
    long stepMillisMax,
    int proposedMax,
    long proposedBytesMax) {
  /** Times beyond a day are mistakes, and would overflow in nanoseconds some day. */
  public static final long MILLIS_MAX = 86_400_000;

  /** Bytes of a script at most: with what the driver adds to it, it must fit one message. */
  public static final int SCRIPT_BYTES_MAX = Limits.SCRIPT_BYTES_MAX;

  public static final int PROPOSED_MAX = 10_000;
  public static final long PROPOSED_BYTES_MAX = 1L << 30;

  public static final TransactionOptions DEFAULT =
      new TransactionOptions(
          TransactionLimits.DEFAULT, 50, 1_000, BlockingBudget.DEFAULT_MILLIS, 64, 16L << 20);

  public TransactionOptions {
    check("totalMillisMax", limits.totalMillisMax(), 1, MILLIS_MAX);
    check("idleMillisMax", limits.idleMillisMax(), 1, MILLIS_MAX);
    check("turnMillisMax", limits.turnMillisMax(), 1, MILLIS_MAX);
    check("stepsMax", limits.stepsMax(), 1, TransactionLimits.DEFAULT.stepsMax());
    check("scriptBytesMax", limits.scriptBytesMax(), 1, SCRIPT_BYTES_MAX);
    check("resultBytesMax", limits.resultBytesMax(), 1, TransactionLimits.RESULT_BYTES_MAX);
    check("lendAfterMillis", lendAfterMillis, 0, MILLIS_MAX);
    check("turnMillis", turnMillis, 1, MILLIS_MAX);
    check("stepMillisMax", stepMillisMax, 1, MILLIS_MAX);
    check("proposedMax", proposedMax, 1, PROPOSED_MAX);
    check("proposedBytesMax", proposedBytesMax, 1, PROPOSED_BYTES_MAX);
  }

  public TransactionOptions withLimits(TransactionLimits newLimits) {
    return new TransactionOptions(
        newLimits, lendAfterMillis, turnMillis, stepMillisMax, proposedMax, proposedBytesMax);
  }

  private static void check(String name, long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          "transactions: "
              + name
              + " of "
              + value
              + "; from "
              + min
              + " to "
              + max
              + " are allowed");
    }
  }
}
