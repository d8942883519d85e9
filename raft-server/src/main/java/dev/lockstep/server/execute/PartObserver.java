package dev.lockstep.server.execute;

import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.StatementCommand;
import java.sql.SQLException;

/** Watches the SQL statements that programs execute, except for probes. It must change no data. */
public interface PartObserver {

  /**
   * Returns a query to run before a statement, or null. The query gets the statement's random
   * numbers, and its rows go to {@link #previewed}. It may fail the call, so only a trial run whose
   * result is discarded may ask for one.
   */
  default StatementCommand preview(StatementCommand part) {
    return null;
  }

  /** Receives the rows of a {@link #preview}, or null if it has raised an ordinary error. */
  default void previewed(StatementResult.RowSet rows) throws SQLException {}

  default void before(StatementCommand part) throws SQLException {}

  /** Follows each statement after which the program may go on. */
  default void after(boolean succeeded) throws SQLException {}

  /** Lets one observer ask for previews, and another, which may be null, follow the statements. */
  static PartObserver of(PartObserver previewing, PartObserver following) {
    if (following == null) {
      return previewing;
    }
    return new PartObserver() {
      @Override
      public StatementCommand preview(StatementCommand part) {
        return previewing.preview(part);
      }

      @Override
      public void previewed(StatementResult.RowSet rows) throws SQLException {
        previewing.previewed(rows);
      }

      @Override
      public void before(StatementCommand part) throws SQLException {
        following.before(part);
      }

      @Override
      public void after(boolean succeeded) throws SQLException {
        following.after(succeeded);
      }
    };
  }
}
