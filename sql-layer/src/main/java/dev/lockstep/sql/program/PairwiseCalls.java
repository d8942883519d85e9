package dev.lockstep.sql.program;

import java.util.HashSet;
import java.util.Set;

/**
 * Calls of a statement that compare all of one value with all of another, such as {@code instr} and
 * {@code LIKE}. SQLite looks between two operations of its machine whether it shall end, and a call
 * is one operation: with two values of many MB it can take hours, and nobody can end it.
 */
public record PairwiseCalls(Set<Call> calls) {
  /** A value of this source may be long. */
  static final long OF_A_ROW = 1L << 63;

  static final long ANY_PARAMETER = Long.MAX_VALUE;

  /** Parameters from this one on share a bit. */
  private static final int LAST_BIT = 62;

  /** With a value that is not longer, a call takes no longer than others on long values. */
  private static final int SHORT = 1_000;

  /**
   * One of them.
   *
   * @param first where its first value comes from: {@link #OF_A_ROW}, a bit for each {@link
   *     #parameter}, or 0 for a short constant
   * @param second the same of the other one
   */
  public record Call(long first, long second) {}

  public PairwiseCalls {
    calls = Set.copyOf(calls);
  }

  /** Null stands for no calls. */
  static PairwiseCalls union(PairwiseCalls one, PairwiseCalls other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    Set<Call> all = new HashSet<>(one.calls);
    all.addAll(other.calls);
    return new PairwiseCalls(all);
  }

  /**
   * @param number from 1
   */
  static long parameter(int number) {
    return 1L << Math.min(number - 1, LAST_BIT);
  }

  static boolean isLong(Object value) {
    return value instanceof String text && text.length() > SHORT
        || value instanceof byte[] blob && blob.length > SHORT;
  }

  /** Whether both values of a call may be long. */
  public boolean mayTakeLong(Object[] parameters) {
    long sources = OF_A_ROW;
    for (int i = 0; i < parameters.length; i++) {
      if (isLong(parameters[i])) {
        sources |= parameter(i + 1);
      }
    }
    for (Call call : calls) {
      if ((call.first() & sources) != 0 && (call.second() & sources) != 0) {
        return true;
      }
    }
    return false;
  }
}
