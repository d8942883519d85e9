package dev.lockstep.server.transaction.workspace;

import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.TransactionAbortedException;
import dev.lockstep.server.transaction.script.NewStep;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import java.sql.SQLException;

/** One way to run a step on the write connection, whose lock the caller holds. */
public interface WriterStep {
  StepOutcome runIn(WriterWorkspace workspace, NewStep step)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException;
}
