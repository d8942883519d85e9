package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;

/**
 * The size of an expression tree after inlining. The counts are doubles because they can grow
 * exponentially.
 *
 * @param nodes the number of operators and operands
 * @param nodesInCondition the same if the expression is part of a WHERE or ON clause. SQLite pushes
 *     conditions down even into subqueries that it does not flatten
 */
record Size(double nodes, double nodesInCondition, int depth) {
  static final Size NONE = of(0);
  static final Size LEAF = of(1);

  /** One node for each byte of the longest statement. */
  private static final int NODES_MAX = 1 << 20;

  /** About how much memory SQLite takes for a node. */
  private static final int NODE_BYTES = 170;

  /**
   * Leaves most of a thread's stack for nested queries and triggers, which SQLite limits itself.
   */
  private static final int DEPTH_MAX = 20_000;

  static Size of(int nodes) {
    return new Size(nodes, nodes, 0);
  }

  static Size ofLiteral(int length) {
    return of(1 + length / NODE_BYTES);
  }

  static StatementException tooDeep() {
    return refusal("nested too deeply");
  }

  private static StatementException refusal(String problem) {
    return Refusal.of(
        SqlState.STATEMENT_TOO_COMPLEX,
        "the statement is "
            + problem
            + " once its subqueries, views and generated columns are inlined;"
            + " compute some steps with WITH name AS MATERIALIZED (...), or as STORED columns");
  }

  void checkLimits() throws StatementException {
    if (nodes > NODES_MAX) {
      throw refusal("too large");
    }
    if (depth > DEPTH_MAX) {
      throw tooDeep();
    }
  }

  /** Returns the size of two trees side by side. */
  Size plus(Size other) {
    return new Size(
        nodes + other.nodes,
        nodesInCondition + other.nodesInCondition,
        Math.max(depth, other.depth));
  }

  Size max(Size other) {
    return new Size(
        Math.max(nodes, other.nodes),
        Math.max(nodesInCondition, other.nodesInCondition),
        Math.max(depth, other.depth));
  }

  /** Returns the size of an operator whose operands have this size. */
  Size withOperator() {
    return new Size(nodes + 1, nodesInCondition + 1, depth + 1);
  }

  Size asCondition() {
    return new Size(nodesInCondition, nodesInCondition, depth);
  }

  /** Returns the size of this expression if no condition that contains it is pushed further. */
  Size withoutPushDown() {
    return new Size(nodes, nodes, depth);
  }

  /** Returns the size of a reference to this column if only conditions inline it. */
  Size withoutFlattening() {
    return new Size(1, nodesInCondition, depth);
  }
}
