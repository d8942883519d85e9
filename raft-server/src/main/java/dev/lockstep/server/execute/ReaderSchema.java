package dev.lockstep.server.execute;

import dev.lockstep.server.state.SchemaAccess;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.sql.SQLException;

/**
 * Answers the statement runner's questions about the schema for a read-only connection. Rejects
 * DDL. To be safe, always reports that the schema may call functions that depend on the client's
 * session.
 */
record ReaderSchema(SqliteReader reader) implements SchemaAccess {
  @Override
  public boolean hasAgreedOn(int format) throws SQLException {
    return StateConnection.readFormat(reader.connection()) >= format;
  }

  @Override
  public boolean schemaUsesSession() {
    return true;
  }

  @Override
  public String referringToShadowTable() {
    return null;
  }

  @Override
  public void defining() {
    throw new IllegalStateException("a definition on a reader");
  }

  @Override
  public boolean isBeingDefined() {
    return false;
  }
}
