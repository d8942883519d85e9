package dev.lockstep.server.state;

import dev.lockstep.server.thread.OnDemandThread;
import dev.lockstep.sql.file.SqliteCheckpoint;
import dev.lockstep.sql.file.SqliteCheckpoint.Progress;
import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checkpoints the WAL on a background thread, since a checkpoint costs two fsyncs. SQLite can reset
 * the WAL only when all of it has been checkpointed, which the background thread never achieves
 * under steady commits. Once the WAL is large, the apply thread therefore checkpoints the small
 * remainder itself.
 *
 * <p>The WAL keeps growing during a long read transaction, such as a snapshot copy. That backlog is
 * also checkpointed in the background, and the apply thread is throttled if it gets too far ahead.
 * If short reads keep overlapping, the background thread makes {@link ReaderGaps}.
 *
 * <p>SQLite keeps the WAL's file for reuse, including the pages of a write that was rolled back. If
 * the disk cannot spare that room, the background thread {@linkplain #shrinkIfWasteful empties} it.
 */
public final class WalCheckpoints implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WalCheckpoints.class);

  /** The number of commits between two checks of the WAL's size. */
  private static final int COMMITS_BETWEEN = 32;

  /** Commits may be few but large, so the size is also checked after this time. */
  private static final long NANOS_BETWEEN = TimeUnit.MILLISECONDS.toNanos(250);

  /** The default page size, which the sizes in the comments below assume. */
  private static final long PAGE_BYTES = 4_096;

  /** The number of commits between retries of an incomplete background checkpoint. */
  private static final int COMMITS_BETWEEN_TRIES = 16 * COMMITS_BETWEEN;

  /** The WAL growth, in pages, that triggers a background checkpoint: 16 MiB. */
  private static final int BACKGROUND_PAGES = 4_096;

  /** The size above which the WAL should be reset. */
  private static final long LONG_BYTES = 64 << 20;

  /** The size above which a reset is worth a reader gap: 96 MiB. */
  private static final int STARVED_PAGES = 24_576;

  /** The size above which reader gaps are evidently not enough: 512 MiB. */
  private static final int OVERSIZED_PAGES = 131_072;

  /** The size to which a larger WAL file is truncated after a reset. */
  static final long FILE_BYTES_MAX = OVERSIZED_PAGES * PAGE_BYTES;

  /**
   * The maximum number of WAL pages (16 MiB) that are checkpointed on the thread that applies log
   * entries. Larger checkpoints run in the background.
   */
  private static final int LAST_PAGES = 4_096;

  /**
   * If more WAL pages than this await a checkpoint, the thread that applies log entries briefly
   * waits for the background checkpoint.
   */
  private static final int BEHIND_PAGES = 65_536;

  /** A smaller file is not worth emptying: 16 MiB. */
  private static final long FILE_BYTES_MIN = BACKGROUND_PAGES * PAGE_BYTES;

  /** The file may stay as large as the free disk divided by this number. */
  private static final long FREE_PART = 4;

  private static final long NANOS_BETWEEN_SHRINKS = TimeUnit.SECONDS.toNanos(2);

  private static final long WAIT_MILLIS_MAX = 50;
  private static final int READERS_WAIT_MILLIS = 1_000;

  private final Consumer<ReplicaFault> onFault;
  private final Supplier<Path> currentFile;
  private final WriterPause writer;
  private final OnDemandThread thread;
  private final Object monitor = new Object();
  private final ReaderGaps gaps = new ReaderGaps(System::nanoTime);
  private final WalLimit limit = new WalLimit(System::nanoTime);
  private long checkedNanos = System.nanoTime();
  private boolean failed;
  private boolean running;
  private boolean closed;
  private int commits;
  private volatile Progress latest = new Progress(0, 0);

  /** An imported file keeps its page size. */
  private volatile long pageBytes = PAGE_BYTES;

  /** Whether the WAL has kept growing although it already needed a reset at the previous check. */
  private volatile boolean starved;

  /** Whether the WAL has kept growing although it exceeded its limit at the previous check. */
  private volatile boolean overflows;

  /** The WAL's size in pages when the last background checkpoint was requested. */
  private long requestedAt;

  /** Whether the background thread shall try to empty the file. Guarded by the monitor. */
  private boolean shrinks;

  /** The earliest time of the next attempt to empty the file. Guarded by the monitor. */
  private long nextShrinkNanos = System.nanoTime();

  /** Keeps all other threads from using the writing connection. */
  public interface WriterPause {
    /** Returns false if the connection is busy, or if the replica has stopped. */
    boolean tryBegin();

    void end();
  }

  /**
   * Prepares the checkpoint thread.
   *
   * @param currentFile the database file, which changes when a snapshot is installed
   * @param onFault called at most once, on that thread, if a checkpoint fails in a way that makes
   *     the written data unreliable
   */
  public WalCheckpoints(
      String database,
      Supplier<Path> currentFile,
      WriterPause writer,
      Consumer<ReplicaFault> onFault) {
    this.writer = writer;
    this.currentFile = currentFile;
    this.onFault = onFault;
    thread = new OnDemandThread("lockstep-checkpoint-" + database, this::run);
  }

  /**
   * Empties the WAL that a crash or fault has left. After a failed fsync, some of its pages may
   * exist only in the page cache. A power loss would then cut the WAL there, and lay its older
   * pages over newer checkpointed ones.
   */
  public static void finishLeftover(Path file) throws SQLException {
    if (Files.exists(Path.of(file + "-wal"))
        && !SqliteCheckpoint.truncate(file, READERS_WAIT_MILLIS)) {
      LOG.warn("the WAL of {} was not emptied, because another connection reads it", file);
    }
  }

  /** Like {@link #finishLeftover}, but returns false if the disk or the memory is full. */
  public static boolean tryFinishLeftover(Path file) throws SQLException {
    try {
      finishLeftover(file);
      return true;
    } catch (SQLException e) {
      tolerate(e, file);
      return false;
    }
  }

  /** Gives back the WAL's disk space now, if readers allow. Nothing may write meanwhile. */
  public void release() throws SQLException {
    try {
      finishLeftover(currentFile.get());
    } catch (SQLException e) {
      tolerateOrFail(e, currentFile.get());
    }
  }

  /**
   * Has the WAL's file emptied in the background if it takes too much of the disk. Does not block.
   * Call periodically, because a write or a long read makes an attempt fail.
   */
  public void shrinkIfWasteful(long fileBytes, LongSupplier freeBytes) {
    if (fileBytes <= FILE_BYTES_MIN
        || fileBytes <= Math.min(FILE_BYTES_MAX, freeBytes.getAsLong() / FREE_PART)) {
      return;
    }
    synchronized (monitor) {
      long now = System.nanoTime();
      if (now - nextShrinkNanos >= 0) {
        nextShrinkNanos = now + NANOS_BETWEEN_SHRINKS;
        shrinks = true;
        thread.wake();
      }
    }
  }

  /**
   * Returns whether the WAL is large enough to need a reset. Open read transactions can prevent
   * SQLite from resetting it.
   */
  public boolean isWalLong() {
    return latest.walPages() * pageBytes > LONG_BYTES;
  }

  /** Returns whether the WAL needs a reset that reader gaps have not achieved. */
  public boolean isResetOverdue() {
    return latest.walPages() > OVERSIZED_PAGES || (isWalLong() && gaps.hasFailed());
  }

  public ReaderGaps gaps() {
    return gaps;
  }

  public WalLimit limit() {
    return limit;
  }

  private boolean needsForcedGap() {
    return overflows && gaps.mayForce();
  }

  private boolean needsGap() {
    return (starved && gaps.isDue()) || needsForcedGap();
  }

  /**
   * Counts a commit, and triggers a checkpoint if one is due. The thread that owns the writing
   * connection calls this method after each commit.
   */
  public void committed(StateConnection connection) throws SQLException {
    long now = System.nanoTime();
    if (++commits % COMMITS_BETWEEN != 0 && !gaps.isInGap() && now - checkedNanos < NANOS_BETWEEN) {
      return;
    }
    checkedNanos = now;
    pageBytes = SqliteCheckpoint.pageBytes(connection.writer());
    Progress progress = SqliteCheckpoint.progress(connection.writer());
    starved = isWalLong() && progress.walPages() > Math.max(latest.walPages(), STARVED_PAGES);
    overflows =
        isWalLong()
            && progress.walPages() > latest.walPages()
            && limit.isExceededBy(latest.walPages() * pageBytes);
    latest = progress;
    if (!isWalLong()) {
      gaps.noteReset();
      limit.noteReset();
    }
    long left = progress.pagesLeft();
    // Above the limit, this thread copies any amount, because its commits could outrun the other.
    boolean finishes = isWalLong() && left > 0 && (left <= LAST_PAGES || overflows);
    if (finishes) {
      try {
        SqliteCheckpoint.run(connection.writer());
      } catch (SQLException e) {
        tolerateOrFail(e, currentFile.get());
      }
    }
    if (progress.walPages() < requestedAt) {
      requestedAt = 0;
    }
    boolean due =
        progress.walPages() - requestedAt > BACKGROUND_PAGES
            || (left > BACKGROUND_PAGES && commits % COMMITS_BETWEEN_TRIES == 0);
    synchronized (monitor) {
      if (((due && !finishes) || needsGap()) && !running) {
        requestedAt = progress.walPages();
        thread.wake();
      } else if ((left > BEHIND_PAGES || overflows) && running) {
        awaitWhile(() -> running, WAIT_MILLIS_MAX);
      }
    }
  }

  /** Waits on the monitor, which the caller must hold. */
  private void awaitWhile(BooleanSupplier condition, long millisMax) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
    try {
      while (condition.getAsBoolean()) {
        long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        if (left <= 0) {
          return;
        }
        monitor.wait(left);
      }
    } catch (InterruptedException e) {
      // Leave the interrupt for the thread's loop to handle.
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    boolean shrinksNow;
    synchronized (monitor) {
      if (closed || failed) {
        return;
      }
      shrinksNow = shrinks;
      shrinks = false;
    }
    Path file = currentFile.get();
    try (Connection connection = Connections.checkpointer(file)) {
      BackgroundWal wal = new BackgroundWal(connection);
      if (needsForcedGap()) {
        LOG.warn("the WAL of {} exceeds its limit, so old snapshots are ended", file);
        gaps.force(wal, limit);
      } else if (needsGap()) {
        gaps.attempt(wal);
      } else {
        Progress progress = wal.checkpoint();
        if (shrinksNow && progress.walPages() >= 0 && progress.pagesLeft() <= LAST_PAGES) {
          shrink();
        }
      }
    } catch (SQLException e) {
      try {
        tolerateOrFail(e, file);
      } catch (SQLException fault) {
        onFault.accept(ReplicaFault.of(fault));
      }
    } catch (OutOfMemoryError e) {
      LOG.warn("the WAL of {} was not checkpointed, because memory ran out", file);
    }
  }

  private void shrink() throws SQLException {
    if (!writer.tryBegin()) {
      return;
    }
    try {
      synchronized (monitor) {
        if (failed) {
          return;
        }
      }
      SqliteCheckpoint.truncate(currentFile.get(), (int) WAIT_MILLIS_MAX);
    } finally {
      writer.end();
    }
  }

  /** The background thread's access to the WAL. */
  private final class BackgroundWal implements ReaderGaps.Wal {
    private final Connection connection;

    BackgroundWal(Connection connection) {
      this.connection = connection;
    }

    @Override
    public long pages() {
      return latest.walPages();
    }

    @Override
    public boolean isNearlyCopied() {
      return latest.pagesLeft() <= LAST_PAGES;
    }

    @Override
    public Progress checkpoint() throws SQLException {
      setRunning(true);
      try {
        return SqliteCheckpoint.run(connection);
      } finally {
        setRunning(false);
      }
    }

    @Override
    public boolean pause(long millis) {
      synchronized (monitor) {
        awaitWhile(() -> !closed, millis);
        return !closed && isWalLong();
      }
    }

    private void setRunning(boolean now) {
      synchronized (monitor) {
        running = now;
        monitor.notifyAll();
      }
    }
  }

  /**
   * Handles a failed WAL checkpoint. A full disk or lack of memory is only logged, because the
   * commits are still safe in the WAL. Other errors are rethrown: after a failed write or fsync, a
   * retry could succeed without storing the data.
   */
  private static void tolerate(SQLException e, Path file) throws SQLException {
    if (SqlErrors.classify(e).kind() != SqlFailure.Kind.DISK_FULL && !SqlErrors.isNoMemory(e)) {
      throw e;
    }
    LOG.warn("the WAL of {} could not be checkpointed: {}", file, e.getMessage());
  }

  /** Like {@link #tolerate}. After a rethrown error, the background thread leaves the WAL alone. */
  private void tolerateOrFail(SQLException e, Path file) throws SQLException {
    try {
      tolerate(e, file);
    } catch (SQLException fault) {
      synchronized (monitor) {
        failed = true;
      }
      throw fault;
    }
  }

  @Override
  public void close() {
    synchronized (monitor) {
      closed = true;
      monitor.notifyAll();
    }
    thread.close();
  }
}
