package dev.lockstep.server.transaction;

import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.sql.program.StatementCost.Loops;

/**
 * The estimated cost of the statements in one request of a transaction.
 *
 * @param mayHang whether SQLite may ignore an interrupt for hours
 */
public record StepCost(Loops loops, ValueLimit valueLimit, boolean mayHang) {
  /** The cost of trivial statements. */
  public static final StepCost NONE = new StepCost(Loops.NONE, ValueLimit.NONE, false);
}
