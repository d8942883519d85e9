package dev.lockstep.web.server;

import dev.lockstep.sql.error.SqlState;
import java.sql.SQLException;
import java.util.concurrent.Semaphore;

/**
 * Limits how many database connections may be tied up by long-waiting HTTP requests, namely event
 * streams and queries with a WAIT clause. These connections do not count towards the connection
 * pool's limit, so that they cannot starve other requests. Thread-safe.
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
