package dev.lockstep.server.transaction;

import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.sql.program.StatementCost.Loops;

/**
 * What the analysis says that the statements of a step may take.
 *
 * @param mayHang whether SQLite may compute for hours before it looks whether they are to end
 */
public record StepCost(Loops loops, ValueLimit valueLimit, boolean mayHang) {
  /** Of statements that take next to nothing. */
  public static final StepCost NONE = new StepCost(Loops.NONE, ValueLimit.NONE, false);
}
