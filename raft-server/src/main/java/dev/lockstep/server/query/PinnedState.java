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
 * @param index the last entry of the log whose effect is in it
 * @param schemaVersion compared with that of an analysis, tells whether both are of one schema
 */
public record PinnedState(long index, int schemaVersion) {
  private static final String APPLIED_INDEX = "SELECT applied_index FROM sqlite_lockstep_state";

  /**
   * Pins the last committed state, or finds the one that the reader has pinned before.
   *
   * @param indexMin what the request was promised to see
   * @throws RefusedException as for a node that is out of service, so that the client asks another
   *     one: the state lacks what was promised, or is not to be trusted. The log counts entries as
   *     applied that a condemned replica has dropped; it was condemned before it dropped them.
   */
  public static PinnedState of(ServedDatabase database, SqliteReader reader, long indexMin)
      throws SQLException, RefusedException {
    return of(reader, indexMin, database::unavailable);
  }

  /**
   * Pins a state, with a custom health check.
   *
   * @param health asked once the state is pinned: why nothing of it must be shown, or null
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

  /** The index of exactly the state that is read, so that a session never goes back behind it. */
  private static long appliedIndex(SqliteReader reader) throws SQLException {
    return Stepping.queryLong(reader.prepare(APPLIED_INDEX));
  }
}
