package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.SQLException;

/** Computes on the leader what follows from the schema alone. */
public interface Constants {
  /** Returns the value of a text expression, or null if it is NULL or not constant. */
  String textOf(String expression) throws StatementException, SQLException;
}
