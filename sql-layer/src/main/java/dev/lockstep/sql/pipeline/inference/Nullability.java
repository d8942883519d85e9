package dev.lockstep.sql.pipeline.inference;

/** Whether a value may be NULL. */
public enum Nullability {
  UNKNOWN,
  NEVER,
  POSSIBLE
}
