package dev.lockstep.server.execute;

import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.feed.ReplacedTables;
import java.sql.SQLException;

/**
 * Runs a statement that may change rows, so that the change feeds and the guards see its effect.
 */
final class ChangeRunner {
  private final StateConnection connection;
  private final StatementRunner statements;

  ChangeRunner(StateConnection connection, StatementRunner statements) {
    this.connection = connection;
    this.statements = statements;
  }

  /** Runs a write, and marks its rows in the feeds if it copies them for a manual rebuild. */
  StatementResult change(StatementCommand statement, StatementRunner.Run run)
      throws SQLException, StatementException, StatementRefused, RowidCheckNeeded {
    ReplacedTables replaced = run.script().replacedTables();
    if (replaced == null) {
      return runCaptured(statement, run);
    }
    replaced.beforeWrite(connection.writer().connection(), statement.call().sql());
    StatementResult result = runCaptured(statement, run);
    replaced.afterWrite(connection.writer().connection());
    return result;
  }

  /**
   * Runs a write statement. If it deletes conflicting rows, as INSERT OR REPLACE does, makes sure
   * that the change feeds record those deletions too.
   */
  StatementResult runCaptured(StatementCommand statement, StatementRunner.Run run)
      throws SQLException, StatementException, StatementRefused, RowidCheckNeeded {
    connection.indexBuilds().beforeWrite(statement.call().sql());
    boolean replaces = connection.feeds().beginReplace(statement.call().sql());
    try {
      // Earlier statements differ between nodes, so their calls must not count.
      connection.writer().takeClockReaders();
      StatementResult result = statements.run(statement, run);
      if (connection.hasAgreedOn(FirstFormat.INDEXED_DATES)) {
        statements.checkIndexedDates(statement, connection.writer());
      }
      if (run.script().drops() != null) {
        run.script().drops().afterWrite(statement.call().sql());
      }
      return result;
    } finally {
      if (replaces) {
        connection.feeds().endReplace();
      }
    }
  }
}
