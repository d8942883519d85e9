package dev.lockstep.server.apply;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.sql.connection.SqliteReader;
import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.file.ComputedIndexes;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a damaged file from stale {@link ComputedIndexes}. SQLite reports both as corruption, but
 * all replicas share a stale index: condemning their states would leave none to serve. So a thread
 * checks the file's pages, and only damage found there condemns the state.
 *
 * <p>Only for statements that are not in the log: the result of an entry must not depend on this
 * node's verdict. Thread-safe.
 */
final class DamageCheck implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DamageCheck.class);

  /** How long after its start a check delays failed statements, so that they can fail over. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /** The least time between the starts of two checks. */
  private static final Duration INTERVAL = Duration.ofSeconds(20);

  /** Begins SQLite's findings about pages. */
  private static final String DAMAGED_PAGES = "*** in database";

  private final Supplier<Path> currentFile;
  private final ReplicaHealth health;

  // The latest check, or null. Guarded by this.
  private Thread thread;
  private SqliteReader reader;
  private long beganNanos;

  DamageCheck(Supplier<Path> currentFile, ReplicaHealth health) {
    this.currentFile = currentFile;
    this.health = health;
  }

  /** Whether a failure may come from a stale index, and no damage has been found so far. */
  synchronized boolean mayBeStaleIndex(Throwable failure) {
    if (!SqlErrors.isDamage(failure) || health.fault().isPresent() || health.isClosed()) {
      return false;
    }
    try {
      if ((thread == null || (!thread.isAlive() && age().compareTo(INTERVAL) > 0)) && !begin()) {
        return false;
      }
    } catch (SQLException e) {
      failure.addSuppressed(e);
      return false;
    }
    Uninterruptibles.joinUninterruptibly(thread, PATIENCE.minus(age()));
    return health.fault().isEmpty();
  }

  private Duration age() {
    return Duration.ofNanos(System.nanoTime() - beganNanos);
  }

  /** Begins a check, unless the database has no computed index. */
  private boolean begin() throws SQLException {
    Path file = currentFile.get();
    SqliteReader opened = SqliteReader.open(file);
    boolean hasBegun = false;
    try {
      if (!ComputedIndexes.names(opened.connection()).isEmpty()) {
        reader = opened;
        beganNanos = System.nanoTime();
        thread = DaemonThreads.create("lockstep-damage-check", () -> check(opened, file));
        thread.start();
        hasBegun = true;
      }
      return hasBegun;
    } finally {
      if (!hasBegun) {
        opened.close();
      }
    }
  }

  private void check(SqliteReader opened, Path file) {
    try (opened;
        ResultSet finding = opened.prepare("PRAGMA quick_check(1)").executeQuery()) {
      if (!finding.next() || !finding.getString(1).startsWith(DAMAGED_PAGES)) {
        LOG.warn("SQLite has reported corruption, but the file's pages are intact: run REINDEX");
      } else if (file.equals(currentFile.get())) {
        health.condemn("the database file is damaged: " + finding.getString(1).replace('\n', ' '));
      }
    } catch (SQLException e) {
      if (!health.isClosed() && file.equals(currentFile.get())) {
        LOG.warn("the check of the database file failed", e);
        health.readFailed(e);
      }
    }
  }

  /** Ends a running check. Call after closing the {@link ReplicaHealth}. */
  @Override
  public synchronized void close() {
    if (thread != null) {
      try {
        reader.interrupt();
        Uninterruptibles.joinUninterruptibly(thread, PATIENCE);
      } catch (SQLException e) {
        LOG.warn("the check of the database file was not interrupted", e);
      }
    }
  }
}
