package dev.lockstep.server.transaction;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.execute.ValueLimit;
import java.util.List;

/**
 * A step (one request of a transaction) that is about to run.
 *
 * @param bytes the step's encoded size in the log
 * @param ifFailing whether the step is recorded only if it fails
 */
record NewStep(StepRanges ranges, int bytes, boolean ifFailing, LargeResult large, StepCost cost) {
  List<StatementCommand> statements() {
    return ranges.statements();
  }

  /**
   * Whether a request with this result is recorded in the transaction, to be validated at commit.
   * If not, the result is only sent to the client.
   */
  boolean counts(CommandResult result, TransactionLimits limits) {
    return result != ValueLimit.EXCEEDED
        && !limits.refuse(result)
        && !large.sink().hasRefused()
        && !(ifFailing && result instanceof CommandResult.Executed);
  }

  /** Returns the text of the first statement. */
  String sql() {
    return statements().get(0).call().sql();
  }
}
