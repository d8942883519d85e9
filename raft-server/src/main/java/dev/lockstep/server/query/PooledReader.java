package dev.lockstep.server.query;

import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.runtime.connection.CacheBudget;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.Supplier;

/**
 * A read-only SQLite connection in the {@link ReaderPool}. Starting a read transaction (a snapshot)
 * costs as much as a lookup by key, so consecutive queries reuse one while the database is not
 * changing. While writes occur, each query ends its snapshot, because an open snapshot keeps SQLite
 * from resetting the write-ahead log. Not thread-safe.
 */
final class PooledReader {
  /**
   * How many consecutive queries must find the database unchanged before this connection keeps its
   * snapshot open for later queries.
   */
  static final int CALM_QUERIES = 32;

  /** The maximum number of queries that share one snapshot. */
  static final int SHARING_MAX = 16;

  private final SqliteReader reader;
  private final Path file;

  /** The database snapshot that the most recent queries on this connection have seen. */
  private PinnedState found;

  private long queries;

  /**
   * Whether the SQLite connection has an open read transaction. If so, {@link #found} describes the
   * snapshot that it sees.
   */
  private boolean pinned;

  PooledReader(Path file, CacheBudget caches) throws SQLException {
    this.reader = SqliteReader.open(file, caches);
    this.file = file;
  }

  SqliteReader reader() {
    return reader;
  }

  Path file() {
    return file;
  }

  /**
   * Starts a read transaction for one request, or reuses the one that is still open.
   *
   * @param indexMin the log index that the transaction's snapshot must include; otherwise this
   *     method throws
   * @param health supplies a failure if the request must be refused
   */
  PinnedState pin(long indexMin, Supplier<Failure> health) throws SQLException, RefusedException {
    if (pinned) {
      queries++;
      return found.checked(indexMin, health);
    }
    reader.beginOneRequest();
    PinnedState state = PinnedState.of(reader, indexMin, health);
    queries = state.equals(found) ? queries + 1 : 1;
    found = state;
    pinned = true;
    return state;
  }

  /**
   * Ends the snapshot when the connection returns to the pool. If the database has not changed for
   * many queries, the snapshot may instead stay open for the next query.
   */
  void rest() throws SQLException {
    if (!pinned || queries <= CALM_QUERIES || queries % SHARING_MAX == 0) {
      unpin();
    }
  }

  /**
   * Ends the snapshot that an earlier query left open, unless it can be reused. It can be reused if
   * it is at the given log index and the SQLite connection was not interrupted.
   */
  void keepOnly(long index) throws SQLException {
    if (pinned && (found.index() != index || reader.wasInterrupted())) {
      unpin();
    }
  }

  private void unpin() throws SQLException {
    pinned = false;
    reader.end();
  }
}
