package dev.lockstep.web.server;

import dev.lockstep.sql.error.SqlState;
import java.sql.SQLException;
import java.util.concurrent.Semaphore;

/**
 * Limits the database connections that event streams and queries with WAIT hold. These connections
 * are counted apart from the pool, so that they cannot starve other requests. Thread-safe.
 */
public final class WaitingConnections {

  private final int max;
  private final Semaphore permits;

  public WaitingConnections(WebLimits limits) {
    this.max = 2 * limits.connectionsMax();
    this.permits = new Semaphore(max);
  }

  /**
   * Reserves a slot for one connection, or throws immediately if the limit is reached. The caller
   * must later call {@link #release}.
   */
  public void acquire() throws SQLException {
    if (!permits.tryAcquire()) {
      throw new SQLException(
          "the web port already has " + max + " event streams and queries with WAIT",
          SqlState.TOO_MANY_CONNECTIONS.code());
    }
  }

  public void release() {
    permits.release();
  }
}
