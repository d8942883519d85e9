package dev.lockstep.replica;

import dev.lockstep.jdbc.ChangesMissedException;
import dev.lockstep.jdbc.spi.ReplicaProvider;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the thread {@code lockstep-replica}, which polls the change feed and retries after every
 * failure.
 *
 * <p>The thread polls when the {@link FeedWatcher} reports changes, when a read needs a newer
 * confirmation, and once a second.
 */
final class FeedFollower {
  private static final Logger LOG = LoggerFactory.getLogger(FeedFollower.class);

  private static final Duration POLL_PAUSE = Duration.ofSeconds(1);
  private static final Duration AUDIT_INTERVAL = Duration.ofHours(1);

  /** How often the warning is repeated while the replica cannot follow its feed. */
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

  /**
   * The initial backoff after a failure. The same pause follows a schema change, so that a running
   * migration can proceed before the tables are copied again.
   */
  private static final long BACKOFF_MILLIS_MIN = 200;

  /**
   * The maximum backoff while the cluster is unreachable, or the replica's directory or the feed is
   * unavailable.
   */
  private static final long RETRY_MILLIS_MAX = 2_000;

  /**
   * The maximum backoff after a rejected login, or after a failure that requires copying all tables
   * again.
   */
  private static final long BACKOFF_MILLIS_MAX = 60_000;

  private static final long STOP_MILLIS = 60_000;

  /** As much stack as a node has, to parse any table definition that a node has accepted. */
  private static final long STACK_BYTES = 16L << 20;

  // This constant and the next two are SQLSTATE classes: the first two characters of an SQLSTATE.
  private static final String DATA_EXCEPTION = "22";
  private static final String LOGIN_REFUSED = "28";
  private static final String MISSING_OR_FORBIDDEN = "42";

  private final ReplicaDirectory directory;
  private final String feed;
  private final ReplicaProvider.Source source;
  private final ServedCopy copy;
  private final Confirmations confirmations;
  private final LongSupplier auditClock;
  private final Thread thread = new Thread(null, this::run, "lockstep-replica", STACK_BYTES);

  private volatile FeedSubscription subscription;
  private volatile boolean stopped;
  private volatile String problem;
  private long backoffMillis;
  private long warnedNanos;
  private long failedNanos = System.nanoTime();
  private long auditedNanos;

  FeedFollower(
      ReplicaDirectory directory,
      String feed,
      ReplicaProvider.Source source,
      ServedCopy copy,
      Confirmations confirmations,
      LongSupplier auditClock) {
    this.directory = directory;
    this.feed = feed;
    this.source = source;
    this.copy = copy;
    this.confirmations = confirmations;
    this.auditClock = auditClock;
    this.auditedNanos = auditClock.getAsLong();
  }

  void start() {
    thread.setDaemon(true);
    thread.start();
  }

  /**
   * Returns the message of the last failure, or null if the replica has since caught up with the
   * feed.
   */
  String problem() {
    return problem;
  }

  private void run() {
    try {
      while (!stopped) {
        Thread.sleep(attempt());
      }
    } catch (InterruptedException e) {
      LOG.debug("the replica in {} stops", directory);
    } finally {
      copy.close();
      directory.unlock();
    }
  }

  /**
   * Polls the change feed until polling fails or must restart. Returns the milliseconds to wait
   * before the next attempt.
   */
  private long attempt() throws InterruptedException {
    try {
      if (!directory.tryLock()) {
        copy.close();
        return report("another replica uses the directory", RETRY_MILLIS_MAX);
      }
      return follow();
    } catch (SQLException | IOException | RuntimeException | LinkageError | OutOfMemoryError e) {
      LOG.debug("the replica in {} was interrupted", directory, e);
      return stopped ? 0 : recover(e);
    }
  }

  private long follow() throws SQLException, IOException, InterruptedException {
    try (FeedSubscription current =
        new FeedSubscription(source.connect(), feed, copy, confirmations)) {
      subscription = current;
      if (stopped) {
        return 0;
      }
      boolean audit = isAuditDue();
      current.start(audit);
      try (FeedWatcher watcher = FeedWatcher.start(source, feed, confirmations::feedMoved)) {
        while (current.catchUp()) {
          if (audit) {
            // catchUp() has done the last step of the audit: comparing the row counts.
            auditedNanos = auditClock.getAsLong();
            audit = false;
          }
          if (problem != null) {
            problem = null;
            LOG.info("the replica in {} follows feed {} again", directory, feed);
          }
          if (isAuditDue()) {
            return 0;
          }
          confirmations.awaitDemand(POLL_PAUSE);
        }
      }
    }
    LOG.info(
        "the replica in {} needs a new copy, because tables or rights have changed", directory);
    copy.discard();
    return BACKOFF_MILLIS_MIN;
  }

  private boolean isAuditDue() {
    return auditClock.getAsLong() - auditedNanos > AUDIT_INTERVAL.toNanos();
  }

  /**
   * Handles a failure, deleting the local copy if it may no longer be used. Returns the
   * milliseconds to wait before retrying.
   */
  private long recover(Throwable failure) {
    // Only the cluster's failures have an SQLSTATE; those of sqlite-jdbc do not.
    String state = failure instanceof SQLException e ? e.getSQLState() : null;
    if (state == null || state.startsWith(DATA_EXCEPTION) || state.startsWith(LOGIN_REFUSED)) {
      copy.discard();
      return report(failure.toString(), BACKOFF_MILLIS_MAX);
    }
    if (state.startsWith(MISSING_OR_FORBIDDEN)
        || failure instanceof ChangesMissedException
        || failure instanceof ReplicaProvider.ClusterReplacedException) {
      boolean losesCopy = copy.file() != null;
      copy.discard();
      return report(failure.getMessage(), losesCopy ? BACKOFF_MILLIS_MAX : RETRY_MILLIS_MAX);
    }
    return report(failure.getMessage(), RETRY_MILLIS_MAX);
  }

  /**
   * Records why the replica cannot follow its feed, and logs a warning unless one was logged
   * recently for the same outage. Returns the milliseconds to wait before retrying, which double
   * with each failure up to {@code millisMax}.
   */
  private long report(String newProblem, long millisMax) {
    if (problem == null || System.nanoTime() - warnedNanos > WARNING_INTERVAL.toNanos()) {
      warnedNanos = System.nanoTime();
      LOG.warn(
          "the replica in {} cannot follow feed {}, so reads will go to a node: {}",
          directory,
          feed,
          newProblem);
    }
    problem = newProblem;
    boolean wasCalm =
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - failedNanos) > 5 * BACKOFF_MILLIS_MAX;
    failedNanos = System.nanoTime();
    backoffMillis = wasCalm ? 0 : Math.min(millisMax, 2 * backoffMillis);
    backoffMillis = Math.max(BACKOFF_MILLIS_MIN, backoffMillis);
    return backoffMillis;
  }

  /**
   * Stops the thread that polls the feed, and waits a limited time for it. On exit, that thread
   * closes the replica's database file and unlocks its directory.
   */
  void stop() {
    stopped = true;
    thread.interrupt();
    try {
      if (subscription != null) {
        subscription.close();
      }
      thread.join(STOP_MILLIS);
    } catch (SQLException e) {
      LOG.warn("the connection of the replica in {} did not close", directory, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
