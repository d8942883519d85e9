package dev.lockstep.sql.function;

/** The type of a function's result in the standard mode. A {@link Rule} may narrow it. */
public enum ResultType {
  /** Known only at run time. */
  ANY,
  /** The type of the first argument, or the common type of the arguments that can be returned. */
  ARGUMENT,
  /** A number whose type depends on the types of the arguments. */
  NUMBER,
  /** The function never returns. */
  NONE,
  BOOLEAN,
  INTEGER,
  BIGINT,
  /** A BIGINT that is so small that most arithmetic on it needs no overflow check. */
  COUNT,
  NUMERIC,
  REAL,
  TEXT,
  TEXT_ARRAY,
  BLOB,
  JSON,
  UUID,
  /** An interval in its normal form, whose hours are less than a day. */
  INTERVAL,
  DATE,
  TIME,
  TIMESTAMP
}
