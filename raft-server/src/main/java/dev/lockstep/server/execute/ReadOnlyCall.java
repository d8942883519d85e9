package dev.lockstep.server.execute;

import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.failure.ProgramException;
import java.sql.SQLException;

/** Runs a program that only reads on a reader's snapshot, until it ends or is interrupted. */
public record ReadOnlyCall(StatementResult result, String notices) {

  /**
   * Runs the program, and returns all its rows.
   *
   * @throws SQLException for the program's errors too, as if a query had failed
   */
  public static ReadOnlyCall run(
      SqliteReader reader, StatementCommand program, ScriptContext script) throws SQLException {
    StatementRunner runner = new StatementRunner(reader);
    StatementRunner.Run run = runner.begin(script, ProgramMemory.ROWS_BYTES_MAX, 0);
    try {
      return new ReadOnlyCall(runner.run(program, run), run.warning());
    } catch (StatementRefused e) {
      throw new ProgramException(e.sqlState(), e.vendorCode(), e.getMessage());
    } catch (RowidCheckNeeded e) {
      throw new IllegalStateException("a statement that changes rows on a reader", e);
    }
  }
}
