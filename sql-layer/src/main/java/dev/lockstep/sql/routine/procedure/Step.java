package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.SQLException;

/** Writes some instructions. */
interface Step {
  void compile() throws StatementException, SQLException;
}
