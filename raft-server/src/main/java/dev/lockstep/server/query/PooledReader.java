package dev.lockstep.server.query;

import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.connection.SqliteReader;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.Supplier;

/**
 * A reader of the {@link ReaderPool}. Opening a snapshot costs as much as a query by key, so
 * several queries share one while there are no writes. Under writes they do not, because open
 * snapshots prevent WAL resets. Not thread-safe.
 */
final class PooledReader {
  /** The number of consecutive queries on the same state after which sharing starts. */
  static final int CALM_QUERIES = 32;

  /** Queries that share one pin at most. */
  static final int SHARING_MAX = 16;

  private final SqliteReader reader;
  private final Path file;

  /** The state that the last {@link #queries} queries have seen. */
  private PinnedState found;

  private long queries;

  /** Whether the reader has {@link #found} pinned. */
  private boolean pinned;

  PooledReader(Path file) throws SQLException {
    this.reader = SqliteReader.open(file);
    this.file = file;
  }

  SqliteReader reader() {
    return reader;
  }

  Path file() {
    return file;
  }

  /** As {@link PinnedState#of}, for the queries of one request. */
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

  /** Called on release. Ends the snapshot unless the next query may share it. */
  void rest() throws SQLException {
    if (!pinned || queries <= CALM_QUERIES || queries % SHARING_MAX == 0) {
      unpin();
    }
  }

  /** Lets go of a state that has stayed pinned, unless it is that of this index. */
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
