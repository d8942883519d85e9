package dev.lockstep.sql.rules;

/**
 * Classifies the node-local values that a query reads: values that may differ between nodes with
 * the same data. Replicas cannot verify the result of a query that reads such values, so that query
 * never enters the log.
 */
public enum NodeValues {
  /** Every node gives the same answer. */
  NONE,

  /** The query reads node state, such as pages, plans or settings, and no user table. */
  ALONE,

  /**
   * The query reads no table, but calls a function whose result may differ between nodes. The
   * writer connection refuses such functions.
   */
  FUNCTION,

  /**
   * The query's only node-local value is a full-text search rank. The leader can repeat the query.
   */
  RANK,

  /**
   * The query reads user tables, and also values that may differ between nodes (other than
   * full-text search ranks).
   */
  WITH_ROWS
}
