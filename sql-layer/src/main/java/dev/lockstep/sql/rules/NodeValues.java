package dev.lockstep.sql.rules;

/**
 * Whether a query reads node-local values: values that may differ between nodes with the same
 * content. Replicas cannot certify such a query, so it never enters the log.
 */
public enum NodeValues {
  /** Every node gives the same answer. */
  NONE,

  /** The query reads node state, such as pages, plans or settings, and no user table. */
  ALONE,

  /** The query calls a function that the writer refuses, and reads no table. */
  FUNCTION,

  /**
   * The query's only node-local value is a full-text search rank. The leader can repeat the query.
   */
  RANK,

  /** The query combines node-local values other than ranks with rows of user tables. */
  WITH_ROWS
}
