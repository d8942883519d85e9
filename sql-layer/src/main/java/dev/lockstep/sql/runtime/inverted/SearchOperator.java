package dev.lockstep.sql.runtime.inverted;

/** A test that an inverted index serves. The names are in the SQL of log entries. */
public enum SearchOperator {
  /** The operator {@code @>}. */
  CONTAINS,
  /** The operator {@code &&}. */
  OVERLAPS,
  /** The operator {@code ?}. */
  HAS_KEY,
  /** The operator {@code ?|}. */
  HAS_ANY_KEY,
  /** The operator {@code ?&}. */
  HAS_ALL_KEYS,
  /** SQLite's GLOB, to which LIKE and ILIKE are lowered. */
  MATCHES;

  /** Whether a matching row has all the wanted terms, and not just one of them. */
  boolean needsAllTerms() {
    return this != OVERLAPS && this != HAS_ANY_KEY;
  }
}
