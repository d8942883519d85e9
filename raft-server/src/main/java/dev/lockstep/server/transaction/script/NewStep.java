package dev.lockstep.server.transaction.script;

import dev.lockstep.protocol.SqlModes;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.sql.facts.rows.StatementRanges;
import java.util.Collections;
import java.util.List;

/**
 * A step (one request of a transaction) that is about to run.
 *
 * @param bytes the step's encoded size in the log
 * @param ifFailing whether the step is recorded only if it fails
 */
public record NewStep(
    StepRanges ranges, int bytes, boolean ifFailing, LargeResult large, StepCost cost) {
  public List<StatementCommand> statements() {
    return ranges.statements();
  }

  /**
   * Whether a request with this result is recorded in the transaction, to be validated at commit.
   * If not, the result is only sent to the client.
   */
  @SuppressWarnings("ReferenceEquality")
  public boolean counts(CommandResult result, TransactionLimits limits) {
    return result != ValueLimit.EXCEEDED
        && !isStale(result)
        && !limits.refuse(result)
        && !large.sink().hasRefused()
        && !(ifFailing && result instanceof CommandResult.Executed);
  }

  /** Whether a guard has refused the request. The driver then sends it again. */
  private static boolean isStale(CommandResult result) {
    return result instanceof CommandResult.Failed failed
        && failed.sqlState().equals(SqlModes.SCHEMA_CHANGED);
  }

  /**
   * Returns this step with another translation.
   *
   * @param keepsSql whether the SQL is the same, so that the key ranges are still known
   */
  NewStep with(List<StatementCommand> statements, boolean keepsSql) {
    StepRanges known =
        keepsSql
            ? new StepRanges(statements, ranges.ranges())
            : new StepRanges(
                statements, Collections.nCopies(statements.size(), StatementRanges.OPAQUE));
    int size = bytesOf(new Step(statements, Digest.ZERO));
    return new NewStep(known, size, ifFailing, large, cost);
  }

  public NewStep with(StepRanges other) {
    return new NewStep(other, bytes, ifFailing, large, cost);
  }

  public NewStep onlyIfFailing() {
    return new NewStep(ranges, bytes, true, large, cost);
  }

  /** Returns the text of the first statement. */
  public String sql() {
    return statements().get(0).call().sql();
  }

  /**
   * Returns the size that one request of a transaction takes in the commit's log entry.
   *
   * @throws dev.lockstep.protocol.ProtocolException if the request exceeds the maximum size of a
   *     log entry
   */
  public static int bytesOf(Step step) {
    return WireWriter.sizeOf(step::encode, Command.BYTES_MAX);
  }
}
