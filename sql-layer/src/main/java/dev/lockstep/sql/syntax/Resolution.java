package dev.lockstep.sql.syntax;

/** What happens when a constraint is violated (sqlite.org/lang_conflict.html). */
public enum Resolution {
  ROLLBACK,
  ABORT,
  FAIL,
  IGNORE,
  REPLACE
}
