package dev.lockstep.server.apply;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.VirtualTableWrites;
import dev.lockstep.server.state.StateConnection;
import java.sql.SQLException;

/**
 * Detects log commands that may write to a full-text search table. Such a command must get its own
 * SQLite transaction instead of sharing one with other commands. A full-text table stores all
 * inserts of a transaction as one index segment, so nodes that grouped commands differently would
 * store different data. All nodes detect the same commands, because they use the schema as of the
 * command's position in the log.
 */
final class FullTextWrites {
  private final StateConnection connection;
  private final VirtualTableWrites writes;
  private boolean hasTables;

  FullTextWrites(StateConnection connection) throws SQLException {
    this.connection = connection;
    this.writes = new VirtualTableWrites(connection.writer());
    this.hasTables = connection.schema().hasFullTextTables();
  }

  /** Refreshes the cached schema information. Call after each DDL commit. */
  void schemaChanged() throws SQLException {
    hasTables = connection.schema().hasFullTextTables();
    writes.schemaChanged();
  }

  /** Whether the schema contains a full-text search table. */
  boolean isPossible() {
    return hasTables;
  }

  /**
   * Whether any statement of the command may write to a full-text search table. The SQLite
   * connection must have no uncommitted changes when this method is called.
   */
  boolean mayContain(PendingCommand pending) throws SQLException {
    if (!hasTables) {
      return false;
    }
    for (StatementCommand statement : pending.statements()) {
      if (statement.kind() == StatementCommand.Kind.CHANGE
          && writes.mayBe(statement.call().sql())) {
        return true;
      }
    }
    return false;
  }
}
