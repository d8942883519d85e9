package dev.lockstep.server.execute;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.SQLException;

/**
 * A check that the leader makes before each statement of a script that is not in the log yet.
 * Replicas make none, so its rules are no part of the log format.
 */
public interface StatementCheck {
  void check(StatementCommand statement, StateConnection connection)
      throws StatementException, SQLException;

  void schemaMayChange();

  /** Whether a statement has been refused since the last call. */
  boolean takeRefusal();
}
