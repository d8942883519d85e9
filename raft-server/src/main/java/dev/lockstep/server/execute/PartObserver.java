package dev.lockstep.server.execute;

import dev.lockstep.server.command.StatementCommand;
import java.sql.SQLException;

/** Watches the SQL statements that programs execute, except for probes. It must change no data. */
public interface PartObserver {

  void before(StatementCommand part) throws SQLException;

  /** Follows each statement after which the program may go on. */
  void after(boolean succeeded) throws SQLException;
}
