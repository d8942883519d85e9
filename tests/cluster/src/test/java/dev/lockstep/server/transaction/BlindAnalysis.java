package dev.lockstep.server.transaction;

import dev.lockstep.sql.facts.rows.EmptyRanges;

/** Gives transactions an analysis that finds no key ranges. */
public final class BlindAnalysis {
  private BlindAnalysis() {}

  /** From now on no statement seems to read or change a row. */
  public static void install(TransactionRegistry transactions) {
    transactions.context().rangesForTests = EmptyRanges.INSTANCE;
  }
}
