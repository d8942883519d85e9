package dev.lockstep.server.transaction.shared;

import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.sql.SQLException;

/** A query that its caller runs directly on the connection with a transaction's snapshot. */
public interface SnapshotQuery<T, E extends Exception> {
  /**
   * Runs the query, and leaves the snapshot open.
   *
   * @throws SQLException if the snapshot may be lost, which aborts the transaction
   */
  T run(SqliteReader reader) throws SQLException, E;
}
