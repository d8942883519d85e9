package dev.lockstep.server.node.repair;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.state.snapshot.StateCopy;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a condemned state by another node's, on a thread of its own that lives while there is
 * something to replace. Tries again until it succeeds or the node stops. Safe for use by several
 * threads.
 */
public final class Rebuild implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Rebuild.class);
  private static final long PAUSE_MILLIS_MIN = 500;
  private static final long PAUSE_MILLIS_MAX = 30_000;

  /** How often it looks whether the log has come far enough. */
  private static final long LOOK_MILLIS = 20;

  private static final String REPLACING = "replacing the state";

  private final NodeConfig config;
  private final BooleanSupplier isAlone;
  private final Source source;
  private final RebuildMark mark;
  private final Installation installation;
  private final AtomicInteger count = new AtomicInteger();
  private volatile String doing = "";
  private volatile String last = "";

  /** Guarded by this object, as are {@link #closed} and {@link #next}. */
  private Thread thread;

  private boolean closed;

  /** Why the state that is just being installed is condemned as well; null if it is not. */
  private String next;

  /** Makes a received state the node's. */
  public interface Installation {
    /**
     * @param reason why the present state is condemned
     */
    void install(StateCopy copy, String reason) throws IOException;
  }

  /** Where a state comes from. All but {@link #receive} is for any thread. */
  public interface Source extends AutoCloseable {
    /**
     * Fetches a state that is newer than everything this node has applied, or has a snapshot of.
     *
     * @throws IOException if no node gives one now
     */
    StateCopy receive() throws IOException, SQLException;

    /** Describes the download's progress; empty if there is no download. */
    String progress();

    /** Removes what was received and not used. */
    void discard();

    /** Makes {@link #receive} end soon, now and in the future. */
    @Override
    void close();
  }

  /**
   * @param isAlone whether there is no other node that a state could come from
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
      doing = "impossible: there is no other node to take the state from";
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

  /** States replaced since the process started. */
  public int count() {
    return count.get();
  }

  /** Why the last state was replaced; empty if none was since the process started. */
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

  /** Whether another thread may have begun with the next state. For the rebuilding thread. */
  private synchronized boolean isEnded() {
    return thread != Thread.currentThread();
  }

  /**
   * Tries until the state is replaced.
   *
   * @return false if it was closed before
   */
  private boolean replace(String reason) {
    long pauseMillis = PAUSE_MILLIS_MIN;
    while (!isClosed()) {
      try {
        mark.write(reason);
        StateCopy copy = source.receive();
        doing = REPLACING;
        expectNone();
        installation.install(copy, reason);
        if (mark.read() == null) {
          last = reason;
          count.incrementAndGet();
          LOG.info("{} has a new state: {}", config.node(), copy.state());
          return true;
        }
      } catch (IOException | SQLException | RuntimeException | OutOfMemoryError e) {
        doing = "waiting to try again: " + e.getMessage();
        LOG.warn("{}: the state could not be replaced yet", config.node(), e);
      }
      pause(pauseMillis);
      pauseMillis = Math.min(PAUSE_MILLIS_MAX, 2 * pauseMillis);
    }
    return false;
  }

  /** Drops a queued rebuild, because the state it refers to is about to be replaced. */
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
    notifyAll();
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  /** Pauses briefly while the log catches up to {@code index}, and shows that in the status. */
  public void awaitLog(long reached, long index) {
    doing = "waiting for entries: the log is at index " + reached + ", the state at " + index;
    pause(LOOK_MILLIS);
    doing = REPLACING;
  }

  /** Waits a little, or until it is closed. */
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
      // Nobody interrupts this thread but the JVM's end.
      closed = true;
    }
  }

  /** Gives up, and waits for the thread. A mark that was written stays. Idempotent. */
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
