package dev.lockstep.server.transaction.script;

import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.transaction.StepRouter;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.server.transaction.workspace.FullReplayWorkspace;
import dev.lockstep.server.transaction.workspace.PartialReplayWorkspace;
import dev.lockstep.server.transaction.workspace.SnapshotWorkspace;
import java.sql.SQLException;

/**
 * A place where a step sees committed data together with those of its transaction's writes that it
 * needs. From the cheapest to the dearest, these are {@link SnapshotWorkspace}, {@link
 * PartialReplayWorkspace} and {@link FullReplayWorkspace}. {@link StepRouter} chooses one for each
 * step.
 */
public interface Workspace {
  /** The outcome of a step, or the news that it must run elsewhere. */
  sealed interface Result permits StepOutcome, NeedsWriter {}

  /** The step depends on the transaction's writes or on a later schema, which a snapshot lacks. */
  record NeedsWriter() implements Result {}

  /**
   * Locks what the step reads and changes, runs it, and records it in the transaction.
   *
   * @throws LockWaitException if the step has had no effect, and must run again after a wait
   */
  Result run(NewStep step)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException;
}
