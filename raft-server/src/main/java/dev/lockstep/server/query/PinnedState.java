package dev.lockstep.server.query;

import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.Stepping;
import java.sql.SQLException;
import java.util.function.Supplier;

/**
 * Describes the database snapshot that a read-only SQLite connection has open. Every read obtains
 * its snapshot through this class, which rejects stale snapshots and those of a faulty replica.
 *
 * @param index the last log entry included in the snapshot
 * @param schemaVersion the snapshot's schema version, used to detect statements that were analyzed
 *     under another schema
 */
public record PinnedState(long index, int schemaVersion) {
  private static final String APPLIED_INDEX = "SELECT applied_index FROM sqlite_lockstep_state";

  /**
   * Opens a snapshot of the last committed state on a read-only connection, unless a snapshot is
   * already open.
   *
   * <p>A replica that is known to be wrong skips log entries, although the log counts them as
   * applied. Such a replica is marked as faulty before it skips any entry, so this method never
   * returns its incomplete data.
   *
   * @param indexMin the minimum log index that the request must see
   * @throws RefusedException if the snapshot is too old or the node is out of service; the client
   *     then tries another node
   */
  public static PinnedState of(ServedDatabase database, SqliteReader reader, long indexMin)
      throws SQLException, RefusedException {
    return of(reader, indexMin, database::unavailable);
  }

  /**
   * Opens a snapshot, with a custom health check.
   *
   * @param health called once the snapshot is open; returns why the data must not be served, or
   *     null
   */
  public static PinnedState of(SqliteReader reader, long indexMin, Supplier<Failure> health)
      throws SQLException, RefusedException {
    int schemaVersion = reader.begin();
    return new PinnedState(appliedIndex(reader), schemaVersion).checked(indexMin, health);
  }

  /**
   * Returns this snapshot after checking that the node is healthy and that the snapshot includes
   * log index {@code indexMin}. Throws otherwise.
   */
  PinnedState checked(long indexMin, Supplier<Failure> health) throws RefusedException {
    Failure unavailable = health.get();
    if (unavailable != null) {
      throw new RefusedException(unavailable);
    }
    if (index < indexMin) {
      throw new RefusedException(
          Failures.unavailable(
              "the state is that of index " + index + ", and the read must see " + indexMin));
    }
    return this;
  }

  /**
   * Reads the applied log index from the snapshot itself. The index must be exact, so that the
   * session's later reads never see older data.
   */
  private static long appliedIndex(SqliteReader reader) throws SQLException {
    return Stepping.queryLong(reader.prepare(APPLIED_INDEX));
  }
}
