package dev.lockstep.server.transaction;

import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.TransactionAbortedException;
import java.sql.SQLException;

/** One way to run a step on the write connection, whose lock the caller holds. */
interface WriterStep {
  StepOutcome runIn(WriterWorkspace workspace, NewStep step)
      throws SQLException,
          TransactionAbortedException,
          Interrupted,
          TransactionLostException,
          LockWaitException;
}
