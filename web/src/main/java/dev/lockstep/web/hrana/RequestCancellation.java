package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.Monitors;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets another thread cancel the statements of one HTTP request. Locking ensures that a cancel is
 * never sent after the statement has ended. By then, another client may be using the pooled
 * connection.
 */
final class RequestCancellation implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RequestCancellation.class);

  /**
   * The maximum number of cancel attempts. Retries are needed because a cancel that reaches the
   * node before the statement has no effect.
   */
  private static final int ATTEMPTS_MAX = 8;

  private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);

  private final Runnable onClose;
  private volatile boolean cancelled;

  /** The connection on which a statement of the request runs now, or null. */
  private RawConnection active;

  RequestCancellation(Runnable onClose) {
    this.onClose = onClose;
  }

  void check() throws SQLException {
    if (cancelled) {
      throw new SQLException("the request was cancelled", SqlState.QUERY_CANCELED.code());
    }
  }

  synchronized void beginStatement(RawConnection connection) throws SQLException {
    check();
    active = connection;
  }

  synchronized void endStatement() {
    active = null;
    notifyAll();
  }

  synchronized void cancel() {
    cancelled = true;
    try {
      for (int attempt = 0; attempt < ATTEMPTS_MAX && active != null; attempt++) {
        active.cancel();
        Monitors.await(this, () -> active == null, FIRST_BACKOFF.multipliedBy(1L << attempt));
      }
    } catch (SQLException | HttpException e) {
      LOG.debug("a statement could not be cancelled, and reports its own outcome", e);
    }
  }

  @Override
  public void close() {
    onClose.run();
  }
}
