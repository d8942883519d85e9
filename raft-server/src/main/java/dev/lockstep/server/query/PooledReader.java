package dev.lockstep.server.query;

import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.connection.SqliteReader;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.Supplier;

/**
 * A reader of the {@link ReaderPool}. To pin a state and let it go costs as much as a query by key.
 * So while nothing is written, the state stays pinned for the next few queries. Beside writes it
 * does not: the WAL begins anew only when nobody reads. For one thread at a time.
 */
final class PooledReader {
  /** Queries in a row that find the same state, after which nobody seems to write. */
  static final int CALM_QUERIES = 32;

  /** Queries that share one pin at most. */
  static final int SHARING_MAX = 16;

  private final SqliteReader reader;
  private final Path file;

  /** What the last query has found, and how many did. */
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

  /** Its user is done with it. */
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
