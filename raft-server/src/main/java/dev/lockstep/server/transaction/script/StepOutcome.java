package dev.lockstep.server.transaction.script;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.transaction.state.RowLockedException;
import dev.lockstep.sql.runtime.error.SqlState;

/** What has become of a step. The transaction is still open in each case. */
public sealed interface StepOutcome extends Workspace.Result {
  /** Returns the step's rows and counts, or its error. */
  CommandResult result();

  /**
   * The step is now part of the transaction, even if its statement failed.
   *
   * @param seen the digest of the result, which replicas must reproduce at the commit
   */
  record Recorded(CommandResult result, Digest seen) implements StepOutcome {}

  /** The step has left no trace, for example because it was cancelled or exceeded a limit. */
  record Unrecorded(CommandResult result) implements StepOutcome {}

  /**
   * The step does not fit in the memory that all open transactions share. The client may retry it.
   */
  record NoRoom() implements StepOutcome {
    public static final String MESSAGE =
        "open transactions keep too many large statements in memory at the moment";

    @Override
    public CommandResult result() {
      return new Failed(Cause.STATEMENT, SqlState.OUT_OF_MEMORY.code(), MESSAGE);
    }
  }

  /** The step has not run, because another transaction has locked one of its rows. */
  record RowLocked(RowLockedException conflict) implements StepOutcome {
    @Override
    public CommandResult result() {
      return new Failed(Cause.STATEMENT, SqlState.LOCK_NOT_AVAILABLE.code(), conflict.getMessage());
    }
  }
}
