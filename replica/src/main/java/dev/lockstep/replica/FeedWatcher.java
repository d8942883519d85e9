package dev.lockstep.replica;

import dev.lockstep.jdbc.spi.ReplicaProvider;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the thread {@code lockstep-replica-watcher}, which waits on the feed and wakes the {@link
 * FeedFollower} when there are changes. It has its own connection, so that the follower stays free
 * to confirm the copy for a read. No guarantee depends on it.
 */
final class FeedWatcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FeedWatcher.class);
  private static final long RETRY_MILLIS = 2_000;
  private static final long WAIT_MILLIS = 30_000;
  private static final long STOP_MILLIS = 60_000;

  private final ReplicaProvider.Source source;
  private final String feed;
  private final Runnable onChange;
  private final Thread thread = new Thread(this::run, "lockstep-replica-watcher");
  private volatile Connection connection;
  private volatile boolean closed;

  private FeedWatcher(ReplicaProvider.Source source, String feed, Runnable onChange) {
    this.source = source;
    this.feed = feed;
    this.onChange = onChange;
  }

  static FeedWatcher start(ReplicaProvider.Source source, String feed, Runnable onChange) {
    FeedWatcher watcher = new FeedWatcher(source, feed, onChange);
    watcher.thread.setDaemon(true);
    watcher.thread.start();
    return watcher;
  }

  private void run() {
    try {
      while (!closed) {
        watch();
        Thread.sleep(RETRY_MILLIS);
      }
    } catch (InterruptedException e) {
      LOG.debug("feed {} is no longer watched", feed);
    }
  }

  private void watch() {
    String sql =
        "SELECT position FROM main.%s WHERE position > ? ORDER BY position DESC LIMIT 1 WAIT ?"
            + " MILLISECONDS";
    try (Connection node = source.connect().connection();
        PreparedStatement query = node.prepareStatement(sql.formatted(SqlNames.quoted(feed)))) {
      connection = node;
      int timeout = node.getNetworkTimeout();
      query.setLong(1, 0);
      query.setLong(2, timeout == 0 ? WAIT_MILLIS : Math.min(WAIT_MILLIS, timeout / 2));
      while (!closed) {
        try (ResultSet end = query.executeQuery()) {
          if (end.next()) {
            query.setLong(1, end.getLong(1));
            onChange.run();
          }
        }
      }
    } catch (SQLException | RuntimeException e) {
      LOG.debug("waiting on feed {} has failed", feed, e);
    }
  }

  @Override
  public void close() throws SQLException, InterruptedException {
    closed = true;
    thread.interrupt();
    if (connection != null) {
      connection.abort(Runnable::run);
    }
    thread.join(STOP_MILLIS);
  }
}
