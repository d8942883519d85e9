package dev.lockstep.server.node.repair;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs a copy of a database from the other nodes. A wrong state is replaced by another node's. A
 * copy that has lost its log is replaced as a whole. Runs on a thread that exists only during a
 * rebuild, and retries with backoff until the rebuild succeeds or the node stops. Thread-safe.
 */
public final class Rebuild implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Rebuild.class);
  private static final long PAUSE_MILLIS_MIN = 500;
  private static final long PAUSE_MILLIS_MAX = 30_000;

  /**
   * The poll interval while waiting for the local log to reach the index of the downloaded
   * database.
   */
  private static final long POLL_MILLIS = 20;

  private static final String REPLACING = "replacing the state";

  private final NodeConfig config;
  private final BooleanSupplier isAlone;
  private final Source source;
  private final RebuildMark mark;
  private final Installation installation;
  private final AtomicInteger count = new AtomicInteger();
  private volatile String doing = "";
  private volatile String last = "";
  private volatile String obstacle = "";

  /**
   * The rebuild thread, or null. Guarded by this object's lock, as are {@link #closed} and {@link
   * #next}.
   */
  private Thread thread;

  private boolean closed;

  /**
   * The reason for a further rebuild, or null if none is queued. A rebuild is queued if the newly
   * installed database also turns out to be wrong.
   */
  private String next;

  /** Installs a database downloaded from another node as this node's database. */
  public interface Installation {
    /**
     * Replaces this node's database with a copy that was downloaded from another node.
     *
     * @param reason why the current database is considered wrong
     */
    void install(StateCopy copy, String reason) throws IOException;

    /** Returns why the copy's log or vote is lost, or empty if only its state is wrong. */
    Optional<String> loss();

    /**
     * Has the copy removed from its group, sets it aside, and opens an empty one that joins.
     *
     * @param whenClosed to be run between the closing of the old copy and the opening of the new
     * @throws IOException with the reason to wait
     */
    void rejoin(Runnable whenClosed) throws IOException;
  }

  /**
   * Downloads a copy of the database from another node. All methods except {@link #receive} and
   * {@link #discard} may be called by any thread.
   */
  public interface Source extends AutoCloseable {
    /**
     * Downloads a copy of the database that is newer than both this node's applied index and its
     * snapshot.
     *
     * @throws IOException if no node can provide a copy now
     */
    StateCopy receive() throws IOException, SQLException;

    /** Describes the download's progress; empty if there is no download. */
    String progress();

    /** Ends a rebuild: forgets its donors, and deletes downloaded files that were not installed. */
    void discard();

    /** Makes any running or future call of {@link #receive} end promptly. */
    @Override
    void close();
  }

  /**
   * Creates an idle instance; {@link #begin} starts a rebuild.
   *
   * @param isAlone whether there is no other node to copy the database from
   */
  public Rebuild(
      NodeConfig config,
      BooleanSupplier isAlone,
      Source source,
      RebuildMark mark,
      Installation installation) {
    this.config = config;
    this.isAlone = isAlone;
    this.source = source;
    this.mark = mark;
    this.installation = installation;
  }

  /** Starts a rebuild, or queues another one after the running rebuild. Does not block. */
  public synchronized void begin(String reason) {
    if (closed) {
      return;
    }
    if (thread != null) {
      next = reason;
      return;
    }
    if (isAlone.getAsBoolean()) {
      obstacle = "there is no other node to take the state from";
      doing = "impossible: " + obstacle;
      return;
    }
    doing = "beginning: " + reason;
    thread = DaemonThreads.create("lockstep-rebuild-" + config.database(), () -> run(reason));
    thread.start();
  }

  /** Describes the rebuild's progress; empty if there is no rebuild. */
  public String progress() {
    String receiving = source.progress();
    return receiving.isEmpty() ? doing : receiving;
  }

  /** Says why the last attempt has failed; empty unless the rebuild waits for the next. */
  public String obstacle() {
    return obstacle;
  }

  /** Returns the number of rebuilds completed since the process started. */
  public int count() {
    return count.get();
  }

  /**
   * Returns the reason for the last completed rebuild, or an empty string if there was none since
   * the process started.
   */
  public String last() {
    return last;
  }

  private void run(String first) {
    try {
      String reason = first;
      while (reason != null && replace(reason)) {
        source.discard();
        reason = nextOrEnd();
      }
    } finally {
      if (!isEnded()) {
        source.discard();
        end();
      }
    }
  }

  /**
   * Whether the calling thread has already given up its role as the rebuild thread. If so, a new
   * rebuild may be running on another thread.
   */
  private synchronized boolean isEnded() {
    return thread != Thread.currentThread();
  }

  /**
   * Downloads and installs a new database, retrying with exponential backoff.
   *
   * @return true on success, or false if this object was closed first
   */
  private boolean replace(String reason) {
    long pauseMillis = PAUSE_MILLIS_MIN;
    while (!isClosed()) {
      try {
        Optional<String> loss = installation.loss();
        if (loss.isPresent()) {
          installation.rejoin(this::expectNone);
        }
        if (loss.isPresent() || replaceState(reason)) {
          last = loss.orElse(reason);
          count.incrementAndGet();
          return true;
        }
      } catch (IOException | SQLException | RuntimeException | OutOfMemoryError e) {
        String why = String.valueOf(e.getMessage());
        if (!why.equals(obstacle)) {
          LOG.warn("{}: the copy of {} is not repaired yet", config.node(), config.database(), e);
        }
        obstacle = why;
        doing = "waiting to try again: " + why;
      }
      pause(pauseMillis);
      pauseMillis = Math.min(PAUSE_MILLIS_MAX, 2 * pauseMillis);
    }
    return false;
  }

  private boolean replaceState(String reason) throws IOException, SQLException {
    mark.write(reason);
    StateCopy copy = source.receive();
    obstacle = "";
    doing = REPLACING;
    expectNone();
    installation.install(copy, reason);
    if (mark.read() != null) {
      return false;
    }
    LOG.info("{} has a new state: {}", config.node(), copy.state());
    return true;
  }

  /**
   * Discards any queued request for another rebuild. Called just before a new database is
   * installed, which makes requests to replace the old one obsolete.
   */
  private synchronized void expectNone() {
    next = null;
  }

  /**
   * Returns the reason for the queued rebuild, or marks the thread as finished and returns null.
   */
  private synchronized String nextOrEnd() {
    String reason = next;
    next = null;
    if (reason == null) {
      end();
    }
    return reason;
  }

  private synchronized void end() {
    thread = null;
    doing = "";
    obstacle = "";
    notifyAll();
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  /**
   * Sleeps briefly, and reports in the node's status that the rebuild is waiting for the local log
   * to advance from {@code reached} to {@code index}.
   */
  public void awaitLog(long reached, long index) {
    doing = "waiting for entries: the log is at index " + reached + ", the state at " + index;
    pause(POLL_MILLIS);
    doing = REPLACING;
  }

  /** Sleeps briefly before a retry. Returns early if this object is closed. */
  public void pause() {
    pause(PAUSE_MILLIS_MIN);
  }

  private synchronized void pause(long millis) {
    long end = System.nanoTime() + millis * 1_000_000;
    try {
      for (long left = millis; left > 0 && !closed; left = (end - System.nanoTime()) / 1_000_000) {
        wait(left);
      }
    } catch (InterruptedException e) {
      // This thread is interrupted only at JVM shutdown, so abandon the rebuild.
      closed = true;
    }
  }

  /**
   * Aborts any rebuild and waits for its thread. The {@link RebuildMark} file is kept if it has
   * been written. Idempotent.
   */
  @Override
  public void close() {
    boolean interrupted = false;
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    source.close();
    synchronized (this) {
      while (thread != null) {
        try {
          wait();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
