package dev.lockstep.server.apply;

import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Tracks whether a replica is in service, and if not, why. Taking it out of service aborts its open
 * transactions and fails all callers that are waiting for an entry to be applied. Thread-safe.
 */
final class ReplicaHealth {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private final String database;
  private final AppliedWaiters waiters;
  private final ReplicaListeners listeners;

  private volatile String fault;

  /**
   * Whether the cause of {@link #fault} may pass, so that opening the copy again is worth a try.
   */
  private volatile boolean mayPass;

  /** Why the replica's data is considered wrong, or null while the data is trusted. */
  private volatile String condemnation;

  /**
   * Whether data that is considered wrong is left for an operator to examine, instead of being
   * replaced automatically with another node's copy.
   */
  private volatile boolean suspended;

  private volatile boolean closed;

  ReplicaHealth(String database, AppliedWaiters waiters, ReplicaListeners listeners) {
    this.database = database;
    this.waiters = waiters;
    this.listeners = listeners;
  }

  /**
   * Returns why the replica's data is not trusted, whether or not a replacement was requested.
   * Returns null if the data is trusted.
   */
  String distrust() {
    return condemnation;
  }

  boolean hasStopped() {
    return fault != null;
  }

  boolean hasPassingFault() {
    return fault != null && mayPass && condemnation == null;
  }

  boolean isClosed() {
    return closed;
  }

  /** Throws if the replica has stopped or is closed. */
  void checkRunning() {
    if (fault != null || closed) {
      throw new ReplicaFault(fault != null ? fault : "the replica is closed");
    }
  }

  Optional<String> fault() {
    return Optional.ofNullable(fault != null ? fault : condemnation);
  }

  Optional<String> condemnation() {
    return suspended ? Optional.empty() : Optional.ofNullable(condemnation);
  }

  /**
   * Marks the replica's data as wrong, stops serving it, and requests a replacement. See {@link
   * Replica#condemn}.
   */
  void condemn(String reason) {
    if (withdraw(reason, false, Level.ERROR)) {
      listeners.tell(listener -> listener.condemned(reason));
    }
  }

  /**
   * Stops serving the replica's data without requesting a replacement. See {@link Replica#suspend}.
   */
  void suspend(String reason) {
    if (withdraw(reason, true, Level.ERROR)) {
      listeners.tell(listener -> listener.stopped(reason));
    }
  }

  void retire(String reason) {
    withdraw(reason, true, Level.INFO);
  }

  private boolean withdraw(String reason, boolean suspend, Level level) {
    // Abort open transactions first. Once the data is marked as wrong below, the replica skips new
    // log entries, although the log reports them as applied. A transaction waiting for such an
    // entry would wake up and read data that lacks it.
    endServing("this node has stopped serving the database: " + reason);
    synchronized (this) {
      if (condemnation != null || fault != null || closed) {
        return false;
      }
      suspended = suspend;
      condemnation = reason;
    }
    LOG.atLevel(level).log("database {} is not served from this state: {}", database, reason);
    endServing("this node has stopped serving the database: " + reason);
    waiters.stop(new LogFailure(LogFailure.Kind.STOPPED, reason));
    return true;
  }

  /**
   * Handles a failed read: corruption marks the data for replacement, and an I/O error stops the
   * replica. See {@link Replica#readFailed}.
   */
  void readFailed(SQLException e) {
    String message = SqlErrors.classify(e).error().message();
    if (SqlErrors.isDamage(e)) {
      LOG.error("a read failed", e);
      condemn("the database file is damaged: " + message);
    } else if (SqlErrors.isInputOutput(e)) {
      LOG.error("a read failed", e);
      stop("the database file cannot be read: " + message, e);
    }
  }

  void checkpointFailed(ReplicaFault e) {
    LOG.error("a checkpoint of the WAL failed", e);
    stop("a checkpoint of the WAL failed: " + e.getMessage(), e);
  }

  /**
   * Stops the replica from applying entries and serving clients. Returns the reason given in the
   * first call.
   */
  String stop(String reason, Throwable cause) {
    return stop(reason, ReplicaFault.isInputOutput(cause));
  }

  String stop(String reason, boolean passing) {
    if (fault == null) {
      mayPass = passing;
      fault = reason;
      LOG.error("database {} stops: {}", database, reason);
    }
    endServing("this node has stopped serving the database: " + fault);
    waiters.stop(new LogFailure(LogFailure.Kind.STOPPED, fault));
    return fault;
  }

  void close() {
    closed = true;
    endServing("this node stops: the transaction is rolled back");
    waiters.stop(new LogFailure(LogFailure.Kind.STOPPED, "the node stops"));
  }

  private void endServing(String reason) {
    listeners.tell(listener -> listener.servingEnded(reason));
  }
}
