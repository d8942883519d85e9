package dev.lockstep.sql.rules;

/**
 * Whether a query reads node-local values: values that may differ between nodes with the same
 * content. Replicas cannot certify such a query, so it never enters the log.
 */
public enum NodeValues {
  /** Every node gives the same answer. */
  NONE,

  /** It describes the node, such as its pages, plans and settings, and reads no user table. */
  ALONE,

  /** It calls a function that the writing connection refuses, and reads no table at all. */
  FUNCTION,

  /** It is a ranked full-text search, and reads no other such value. The leader can repeat it. */
  RANK,

  /** It reads other node-local values together with rows of user tables. */
  WITH_ROWS
}
