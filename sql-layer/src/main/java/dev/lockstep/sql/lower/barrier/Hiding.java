package dev.lockstep.sql.lower.barrier;

/** When SQLite knows that a view hides a row. Until then, the row is in its loops. */
enum Hiding {
  /** No hidden row gets beyond the source. */
  NONE,

  /** In the loop over one table, before any inner loop begins. */
  IN_ONE_LOOP,

  /** After the loops over several tables. Those over other sources may lie between them. */
  IN_SEVERAL_LOOPS,

  /** In a loop after all others, which SQLite makes of EXISTS unless the query has an OFFSET. */
  IN_AN_ADDED_LOOP,

  /** At no known point, as with a RIGHT or FULL join. */
  AT_THE_END;

  Hiding and(Hiding other) {
    return isAfter(other) ? this : other;
  }

  boolean isAfter(Hiding other) {
    return compareTo(other) > 0;
  }
}
