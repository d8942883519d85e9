package dev.lockstep.sql.program;

/**
 * A statement's cost, estimated from its compiled program. The leader uses the estimate to decide
 * whether to try a write before appending it to the log.
 *
 * @param loops how the running time can grow
 * @param largeValues how many stored rows and computed texts or blobs the statement may hold at
 *     once; 0 if it handles only its parameters
 * @param pairwiseCalls the slow calls that cannot be interrupted, or null
 */
public record StatementCost(Loops loops, int largeValues, PairwiseCalls pairwiseCalls) {
  /** A negligible cost. */
  public static final StatementCost NONE = new StatementCost(Loops.NONE, 0, null);

  /** The cost of a statement that has no program to inspect, such as ANALYZE. */
  public static final StatementCost UNKNOWN = new StatementCost(Loops.OVER_ROWS, 0, null);

  /** The cost of this statement if it also runs the other one. */
  StatementCost plus(StatementCost other) {
    return new StatementCost(
        loops.compareTo(other.loops) > 0 ? loops : other.loops,
        largeValues + other.largeValues,
        PairwiseCalls.union(pairwiseCalls, other.pairwiseCalls));
  }

  /** The loops of a program, from harmless to dangerous. */
  public enum Loops {
    /** The statement touches only a few rows, however large the tables are. */
    NONE,
    /** The statement terminates, but its running time depends on the data. */
    OVER_ROWS,
    /** The statement has a recursive query, which may never terminate. */
    RECURSIVE
  }
}
