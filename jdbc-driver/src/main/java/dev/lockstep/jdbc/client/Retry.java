package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.Cluster;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * The backoff and deadlines of one operation: the failover timeout and the statement timeout. The
 * failover timeout starts at the first failure, so that a slow statement does not use it up. Used
 * by one thread.
 */
final class Retry {
  private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

  /**
   * How long the driver keeps waiting after the statement timeout, so that the node can report the
   * timeout itself.
   */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

  /**
   * How long a long-polling query (WAIT clause) must block on a node for the failover timeout to be
   * reset. Blocking this long suggests that the previous failover succeeded, so the next failure
   * gets the full timeout again.
   */
  private static final long PARKED_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

  /**
   * If a long-polling query (WAIT clause) has blocked on a node for this long, the node is assumed
   * to have been healthy. A shorter wait proves nothing, because a request to an unresponsive or
   * partitioned node also takes a while to fail.
   */
  private static final long HEALTHY_NANOS_MIN = TimeUnit.MINUTES.toNanos(1);

  /**
   * The maximum number of consecutive resets of the failover timeout by a long-polling query (WAIT
   * clause). Only attempts shorter than a minute count. The limit keeps slowly failing attempts
   * from being retried forever.
   */
  private static final int RESTARTS_MAX = 10;

  private final Operation operation;
  private final long failoverNanos;
  private final int timeoutMillis;
  private final long begun = System.nanoTime();
  private long failoverDeadline;

  /**
   * The deadline for finding out whether a write was applied, once the driver has stopped retrying
   * the write; 0 before then.
   */
  private long resolutionDeadline;

  private long pause = PAUSE_NANOS_MIN;
  private int restartsLeft = RESTARTS_MAX;
  private Exception lastFailure;

  /** Starts the clock. {@code timeoutMillis} is the statement timeout, or 0 for none. */
  Retry(Operation operation, int failoverMillis, int timeoutMillis) {
    this.operation = operation;
    this.failoverNanos = TimeUnit.MILLISECONDS.toNanos(failoverMillis);
    this.timeoutMillis = timeoutMillis;
  }

  /** Returns the deadline for finding a node to send the operation to. */
  long searchDeadline() {
    if (lastFailure == null) {
      failed(null);
    }
    if (operation.isResolvingOutcome()) {
      return resolutionDeadline();
    }
    long statement = statementDeadline();
    return timeoutMillis == 0 || operation.mayBeApplied() || failoverDeadline - statement < 0
        ? failoverDeadline
        : statement;
  }

  /** Returns the deadline for the node's response, or 0 for none. */
  long answerDeadline() {
    if (operation.isResolvingOutcome()) {
      return resolutionDeadline();
    }
    return timeoutMillis == 0 ? 0 : Math.max(System.nanoTime(), statementDeadline()) + GRACE_NANOS;
  }

  /** Returns the remaining statement timeout, or 0 if there is no timeout. */
  int timeoutMillisLeft() {
    return timeoutMillis == 0
        ? 0
        : (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(statementDeadline() - System.nanoTime()));
  }

  /** Returns whether the statement timeout has expired. */
  boolean isStatementExpired() {
    return timeoutMillis > 0 && System.nanoTime() - statementDeadline() >= 0;
  }

  /**
   * Returns whether the driver is asking the leader whether a write was applied, and the deadline
   * for that inquiry has passed.
   */
  boolean isResolutionExpired() {
    return operation.isResolvingOutcome() && System.nanoTime() - resolutionDeadline() >= 0;
  }

  /**
   * Returns the deadline for finding out whether a write was applied. The first call sets the
   * deadline to one full failover timeout from now.
   */
  private long resolutionDeadline() {
    if (resolutionDeadline == 0) {
      resolutionDeadline = System.nanoTime() + failoverNanos;
    }
    return resolutionDeadline;
  }

  /** Records a retryable failure. The first failure restarts the failover timeout. */
  void failed(Exception reason) {
    boolean first = lastFailure == null && reason != null;
    if (failoverDeadline == 0 || first) {
      failoverDeadline = System.nanoTime() + failoverNanos;
    }
    if (reason != null) {
      lastFailure = reason;
    }
  }

  /**
   * Called after an attempt to run the operation. Restarts the failover timeout if a long-polling
   * query (WAIT clause) has blocked on a node for at least a second. Such blocking is normal, and
   * must not use up the time allowed for the next failover. {@link #RESTARTS_MAX} keeps slow
   * failures from being retried for ever.
   */
  void attemptEnded(long attemptNanos) {
    if (lastFailure == null || attemptNanos < PARKED_NANOS_MIN || !operation.waits()) {
      return;
    }
    restartsLeft = attemptNanos >= HEALTHY_NANOS_MIN ? RESTARTS_MAX : restartsLeft - 1;
    if (restartsLeft >= 0) {
      failoverDeadline = System.nanoTime() + failoverNanos;
    }
  }

  /** Throws the exception from {@link #deadlineExceeded} if the deadline for retries has passed. */
  void checkDeadline() throws SQLException {
    if (searchDeadline() - System.nanoTime() <= 0) {
      throw deadlineExceeded();
    }
  }

  /**
   * Sleeps with jittered exponential backoff, waking early if the topology changes.
   *
   * @throws SQLException if the deadline has passed
   */
  void pause(Cluster cluster) throws SQLException, InterruptedException {
    checkDeadline();
    long left = searchDeadline() - System.nanoTime();
    long jittered = pause / 2 + ThreadLocalRandom.current().nextLong(pause / 2 + 1);
    cluster.awaitTopologyChange(Math.min(left, jittered));
    pause = Math.min(PAUSE_NANOS_MAX, pause * 2);
  }

  /** Returns the exception for an operation that ran out of time. */
  SQLException deadlineExceeded() {
    String seconds =
        String.format("%.1f s", (System.nanoTime() - begun) / (double) TimeUnit.SECONDS.toNanos(1));
    String last = lastFailure == null ? "" : "; last error: " + lastFailure.getMessage();
    if (operation.mayBeApplied()) {
      return DriverSqlState.OUTCOME_UNKNOWN.exception(
          "it is not known whether the write was applied: no answer for " + seconds + last,
          lastFailure);
    }
    if (isStatementExpired()) {
      return timeout();
    }
    if (lastFailure instanceof NodeFailure failure && failure.isBusy()) {
      return failure.toSqlException();
    }
    return DriverSqlState.CONNECTION_FAILED.exception(
        "no leader for " + seconds + "; nothing was changed" + last, lastFailure);
  }

  /** Returns the exception for an expired statement timeout. */
  SQLException timeout() {
    String last = lastFailure == null ? "" : "; last error: " + lastFailure.getMessage();
    return DriverSqlState.timeout(
        "the statement's time limit of " + timeoutMillis + " ms is over" + last, lastFailure);
  }

  private long statementDeadline() {
    return begun + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
  }
}
