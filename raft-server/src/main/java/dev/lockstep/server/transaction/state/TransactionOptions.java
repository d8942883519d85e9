package dev.lockstep.server.transaction.state;

import dev.lockstep.protocol.Limits;
import dev.lockstep.server.execute.TransactionLimits;

/**
 * The leader's settings for open transactions. They may differ between nodes, since no replicated
 * result depends on them.
 *
 * @param limits the time and size limits of each transaction
 * @param lendAfterMillis how long a transaction may be idle before other transactions may take its
 *     locks away
 * @param turnMillis the idle limit that applies instead of {@code lendAfterMillis} if other
 *     transactions have begun with the same SQL
 * @param stepMillisMax the total time for which a transaction may keep log entries from being
 *     applied. A request's short first attempt does not count if it is interrupted
 * @param proposedMax ignored; still accepted for compatibility
 * @param proposedBytesMax ignored; still accepted for compatibility
 */
public record TransactionOptions(
    TransactionLimits limits,
    long lendAfterMillis,
    long turnMillis,
    long stepMillisMax,
    int proposedMax,
    long proposedBytesMax) {
  /**
   * The upper bound for all time settings: one day. Larger values are assumed to be mistakes, and
   * very large ones would overflow as nanoseconds.
   */
  public static final long MILLIS_MAX = 86_400_000;

  /**
   * The maximum encoded size of a transaction's statements. They must fit in one message together
   * with the data that the driver adds.
   */
  public static final int SCRIPT_BYTES_MAX = Limits.SCRIPT_BYTES_MAX;

  public static final int PROPOSED_MAX = 10_000;
  public static final long PROPOSED_BYTES_MAX = 1L << 30;

  public static final TransactionOptions DEFAULT =
      new TransactionOptions(
          TransactionLimits.DEFAULT, 50, 1_000, BlockingBudget.DEFAULT_MILLIS, 64, 16L << 20);

  public TransactionOptions {
    if (limits.totalMillisMax() != TransactionLimits.NO_TIME_LIMIT) {
      check("totalMillisMax", limits.totalMillisMax(), 1, MILLIS_MAX);
    }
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
