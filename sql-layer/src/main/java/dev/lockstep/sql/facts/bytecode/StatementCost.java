package dev.lockstep.sql.facts.bytecode;

/**
 * A statement's cost, estimated from its SQLite bytecode. The leader uses the estimate to decide
 * whether a write needs a trial run before being appended to the log.
 *
 * @param loops the most expensive kind of loop in the statement
 * @param largeValues how many potentially large values (stored rows, computed strings and blobs)
 *     the statement may hold in memory at once; 0 if it handles only its parameters
 * @param pairwiseCalls the statement's calls of slow SQL functions that cannot be interrupted, or
 *     null if there are none
 */
public record StatementCost(Loops loops, int largeValues, PairwiseCalls pairwiseCalls) {
  /**
   * The cost of a statement that touches only a few rows and has no large values or slow function
   * calls.
   */
  public static final StatementCost NONE = new StatementCost(Loops.NONE, 0, null);

  /** The cost assumed for a statement whose bytecode is not inspected, such as ANALYZE. */
  public static final StatementCost UNKNOWN = new StatementCost(Loops.OVER_ROWS, 0, null);

  /** Returns the combined cost of this statement and another statement that it runs. */
  StatementCost plus(StatementCost other) {
    return new StatementCost(
        loops.compareTo(other.loops) > 0 ? loops : other.loops,
        largeValues + other.largeValues,
        PairwiseCalls.union(pairwiseCalls, other.pairwiseCalls));
  }

  /** The kinds of loop that a statement can contain, from cheapest to most expensive. */
  public enum Loops {
    /** The statement touches only a few rows, however large the tables are. */
    NONE,
    /** The statement terminates, but its running time depends on the data. */
    OVER_ROWS,
    /** The statement has a recursive query, which may never terminate. */
    RECURSIVE
  }
}
