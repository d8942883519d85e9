package dev.lockstep.web.server;

import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits how many database connections may be tied up by long-waiting HTTP requests, namely event
 * streams and queries with a WAIT clause. These connections do not count towards the connection
 * pool's limit, so that they cannot starve other requests. Each database has its own limit.
 * Thread-safe.
 */
public final class WaitingConnections {

  private final int max;
  private final Map<String, Integer> countsByDatabase = new HashMap<>();

  public WaitingConnections(WebLimits limits) {
    this.max = 2 * limits.connectionsMax();
  }

  /**
   * Reserves a slot for one connection, or throws immediately if the limit is reached. The caller
   * must later call {@link #release}.
   */
  public synchronized void acquire(String database) throws SQLException {
    if (countsByDatabase.getOrDefault(database, 0) >= max) {
      throw new SQLException(
          "the web port already has " + max + " event streams and queries with WAIT",
          SqlState.TOO_MANY_CONNECTIONS.code());
    }
    countsByDatabase.merge(database, 1, Integer::sum);
  }

  public synchronized void release(String database) {
    countsByDatabase.computeIfPresent(database, (name, count) -> count == 1 ? null : count - 1);
  }
}
