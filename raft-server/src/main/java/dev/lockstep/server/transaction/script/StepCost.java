package dev.lockstep.server.transaction.script;

import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;

/**
 * The estimated cost of the statements in one request of a transaction.
 *
 * @param mayHang whether a statement may keep running for hours even after SQLite has been told to
 *     interrupt it
 */
public record StepCost(Loops loops, ValueLimit valueLimit, boolean mayHang) {
  /** The cost of trivial statements. */
  public static final StepCost NONE = new StepCost(Loops.NONE, ValueLimit.NONE, false);
}
