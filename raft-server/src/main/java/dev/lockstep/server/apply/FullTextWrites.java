package dev.lockstep.server.apply;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.VirtualTableWrites;
import dev.lockstep.server.state.StateConnection;
import java.sql.SQLException;

/**
 * Detects commands that may write to full-text tables, and therefore need their own SQLite
 * transaction. Such a table buffers inserts and stores them as one segment at commit, so its stored
 * data would otherwise depend on how a node batches commands. Detection uses the schema at the
 * command's log position, so all nodes agree.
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

  /** Whether the command may write a full-text table. Call only without uncommitted changes. */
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
