package dev.lockstep.server.execute;

import dev.lockstep.server.command.StatementCommand;
import java.sql.SQLException;

/** Watches the executions of a step's statements, also inside programs. It must change no data. */
public interface WriteObserver {
  /** Announces a run of the step. An earlier run has been undone. */
  void begin();

  void beforeExecution() throws SQLException;

  /** Follows each execution that has succeeded. */
  void executed(StatementCommand statement) throws SQLException;

  /** Announces a block with handlers. */
  void beginBlock();

  void endBlock(boolean isUndone);
}
