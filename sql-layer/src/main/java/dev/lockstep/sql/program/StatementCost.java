package dev.lockstep.sql.program;

/**
 * What a statement may take, as far as its compiled program tells without running it. The leader
 * decides by this whether it runs a write before the log has it.
 *
 * @param loops how its time can grow
 * @param largeValues how many stored rows and computed texts or blobs it may hold at once; 0 if it
 *     handles nothing but its parameters
 * @param pairwiseCalls its calls in which nobody can interrupt it; null if there are none
 */
public record StatementCost(Loops loops, int largeValues, PairwiseCalls pairwiseCalls) {
  /** Of a statement that takes next to nothing. */
  public static final StatementCost NONE = new StatementCost(Loops.NONE, 0, null);

  /** Of a statement without a program to look at, such as ANALYZE. */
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
    /** It touches a few rows, however large the tables are. */
    NONE,
    /** It ends, but its time depends on the data. */
    OVER_ROWS,
    /** It has a recursive query, which may never end. */
    RECURSIVE
  }
}
