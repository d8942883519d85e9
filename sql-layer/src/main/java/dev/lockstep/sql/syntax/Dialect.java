package dev.lockstep.sql.syntax;

/**
 * The grammar by which a text is read. It matters where a text has two readings: to SQLite, {@code
 * SELECT date 'x'} is a column with an alias. It also decides the {@link Precedence} of operators.
 */
public enum Dialect {
  /** Reads whatever SQLite accepts as SQLite does. Stored and translated SQL is in this dialect. */
  SQLITE,
  /** Like {@link #SQLITE}, but refuses set operations that PostgreSQL would group differently. */
  UNAMBIGUOUS_SQLITE,
  /** Adds the standard SQL that Lockstep translates, and Lockstep's own statements. */
  EXTENDED,
  /**
   * The syntax of {@link #EXTENDED} with the precedence that translated statements have in SQLite's
   * mode, where {@code ||} binds like {@code *}.
   */
  EXTENDED_SQLITE,
  /**
   * Lowered SQL that still has analytical forms: the syntax of {@link #EXTENDED_SQLITE} with
   * SQLite's precedence.
   */
  LOWERED,
  /**
   * Like {@link #EXTENDED}, with PostgreSQL's brackets, type names and reserved words. A clause of
   * a table, domain or sequence that has a syntax error becomes {@link Unparsed}, so that an import
   * can keep the rest. The text must have standard quoting, without dollar quotes or escapes.
   */
  DUMP
}
