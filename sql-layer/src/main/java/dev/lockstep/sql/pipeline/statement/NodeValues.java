package dev.lockstep.sql.pipeline.statement;

/**
 * Classifies the node-local values that a query reads: values that may differ between nodes with
 * the same data. Replicas cannot verify the result of a query that reads such values, so that query
 * never enters the log.
 */
public enum NodeValues {
  /** Every node gives the same answer. */
  NONE,

  /**
   * The query reads only information about this node, such as its file's pages, query plans or
   * settings. It reads no user table.
   */
  ALONE,

  /**
   * The query reads no table, but calls a function whose result may differ between nodes. It cannot
   * run on the write connection, which rejects such functions.
   */
  FUNCTION,

  /**
   * The query reads a full-text search rank, which may differ between nodes, but no other such
   * value. The leader itself can reproduce the result.
   */
  RANK,

  /**
   * The query reads user tables, and also values that may differ between nodes (other than
   * full-text search ranks).
   */
  WITH_ROWS
}
