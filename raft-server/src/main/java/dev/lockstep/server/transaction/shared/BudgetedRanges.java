package dev.lockstep.server.transaction.shared;

import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.sql.facts.rows.StatementRanges;
import java.sql.SQLException;

/**
 * The key ranges of other clients' writes, for one validation. New SQL is analysed only for about
 * as long as rerunning the transaction would take, and then counts as changing everything.
 * Otherwise a client that never repeats a text could leave each validation a larger backlog.
 */
public final class BudgetedRanges implements StepRanges.Source {
  /** How many texts are analysed in any case, so that those which recur become known. */
  private static final int TEXTS_MIN = 4;

  private final TransactionContext context;
  private long nanosLeft;
  private int texts;

  public BudgetedRanges(TransactionContext context, long rerunNanos) {
    this.context = context;
    this.nanosLeft = rerunNanos;
  }

  @Override
  public StatementRanges of(String sql) throws SQLException {
    StatementRanges known = context.knownRangesOf(sql);
    if (!known.isOpaque() || (texts >= TEXTS_MIN && nanosLeft <= 0)) {
      return known;
    }
    long began = System.nanoTime();
    StatementRanges analysed = context.rangesOf(sql);
    nanosLeft -= System.nanoTime() - began;
    texts++;
    return analysed;
  }
}
