package dev.lockstep.sql.metadata;

/** Whether a value may be NULL. */
public enum Nullability {
  UNKNOWN,
  NEVER,
  POSSIBLE
}
