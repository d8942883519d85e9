package dev.lockstep.server.query;

import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.connection.SqliteReader;
import dev.lockstep.sql.connection.Stepping;
import java.sql.SQLException;
import java.util.function.Supplier;

/**
 * A reader's snapshot. Every read goes through this class, which checks that the snapshot is fresh
 * enough and trustworthy.
 *
 * @param index the last log entry included in the snapshot
 * @param schemaVersion the snapshot's schema version, used to detect statements that were analyzed
 *     under another schema
 */
public record PinnedState(long index, int schemaVersion) {
  private static final String APPLIED_INDEX = "SELECT applied_index FROM sqlite_lockstep_state";

  /**
   * Opens a snapshot of the last committed state, or returns the reader's already open snapshot.
   *
   * @param indexMin the minimum log index that the request must see
   * @throws RefusedException if the snapshot is too old or untrustworthy; the client then tries
   *     another node. A replica that is known to be wrong drops entries that the log counts as
   *     applied, but it is marked as faulty before it drops any.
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

  /** Returns this state if it is healthy and fresh enough for another request. */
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
