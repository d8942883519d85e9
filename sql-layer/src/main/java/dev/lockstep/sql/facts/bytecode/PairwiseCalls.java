package dev.lockstep.sql.facts.bytecode;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A statement's calls to functions such as {@code instr} and {@code LIKE}, whose time grows with
 * the product of two argument lengths. SQLite cannot interrupt a call, and with two values of many
 * megabytes a call can take hours.
 */
public record PairwiseCalls(Set<Call> calls) {
  /**
   * The bit that marks a function argument in a {@link Call} as coming from a table row. The length
   * of such a value is not known in advance, so it is assumed to be long.
   */
  static final long OF_A_ROW = 1L << 63;

  static final long ANY_PARAMETER = Long.MAX_VALUE;

  /**
   * A {@link Call} has bit masks that say which statement parameters a function argument comes
   * from. This is the highest bit used for that. Parameters 1 to 62 have a bit each, and all later
   * ones share this bit.
   */
  private static final int LAST_BIT = 62;

  /**
   * The maximum length of a string or blob that counts as short. A call such as {@code instr(a, b)}
   * counts as slow only if both arguments are longer.
   */
  private static final int SHORT = 1_000;

  /**
   * One call to a function, such as {@code instr}, that is slow if both arguments are long.
   *
   * @param first a bit mask of where the first argument's value may come from: {@link #OF_A_ROW}
   *     for a table row, and one bit for each statement {@link #parameter}. It is 0 for a short
   *     constant
   * @param second the same mask for the second argument
   */
  public record Call(long first, long second) {}

  public PairwiseCalls {
    calls = Set.copyOf(calls);
  }

  /** Returns the union of two sets of calls, where null means no calls. */
  public static PairwiseCalls union(PairwiseCalls one, PairwiseCalls other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    Set<Call> all = new HashSet<>(one.calls);
    all.addAll(other.calls);
    return new PairwiseCalls(all);
  }

  /**
   * Returns the bit that marks a function argument in a {@link Call} as coming from the statement
   * parameter with this 1-based number.
   */
  static long parameter(int number) {
    return 1L << Math.min(number - 1, LAST_BIT);
  }

  static boolean isLong(Object value) {
    return value instanceof String text && text.length() > SHORT
        || value instanceof byte[] blob && blob.length > SHORT;
  }

  /**
   * Returns these calls for a statement whose values may derive from any parameter of a program.
   */
  public PairwiseCalls inProgram() {
    return new PairwiseCalls(
        calls.stream()
            .map(call -> new Call(call.first() | ANY_PARAMETER, call.second() | ANY_PARAMETER))
            .collect(Collectors.toSet()));
  }

  /**
   * Whether any call may receive two long arguments, and so be slow, given these parameter values.
   */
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
