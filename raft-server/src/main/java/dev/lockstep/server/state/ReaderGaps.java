package dev.lockstep.server.state;

import dev.lockstep.sql.file.SqliteCheckpoint.Progress;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Prevents checkpoint starvation. SQLite resets the WAL only while no read uses it, so reads that
 * always overlap would let it grow until the disk is full. During a <em>reader gap</em>, new reads
 * wait while the running ones finish.
 *
 * <p>A gap is useless beside a long read, such as a backup. So it begins only after checkpoints
 * have shown that the running reads end soon. Above the {@link WalLimit}, a gap is forced.
 * Thread-safe.
 */
public final class ReaderGaps {
  /** The maximum length of a gap, and of the reads for which one is worthwhile. */
  static final long MILLIS_MAX = 1_000;

  /** The maximum length of a forced gap, and the rest after one that has failed. */
  static final long FORCED_MILLIS_MAX = 4_000;

  /** After a gap, reads run undisturbed for this many times its length. */
  private static final int REST_FACTOR = 19;

  /** Each failed gap in a row doubles the rest, up to this many times. */
  private static final int DOUBLINGS_MAX = 4;

  private static final long POLL_MILLIS = 5;

  /** How long a gap waits for a commit that was under way during its last checkpoint. */
  static final long SETTLE_MILLIS = 20;

  private final LongSupplier nanoTime;
  private final AtomicLong count = new AtomicLong();
  private volatile CompletableFuture<Void> end = CompletableFuture.completedFuture(null);
  private volatile long dueNanos;
  private volatile long forceDueNanos;

  /** The gaps that have timed out since the WAL was last reset. */
  private final AtomicInteger failures = new AtomicInteger();

  /** The WAL, as the checkpoint thread sees it. */
  interface Wal {
    /** Returns the WAL's size. During a gap, every commit updates it. */
    long pages();

    /** Whether so little remains to copy that the next commit will checkpoint it. */
    boolean isNearlyCopied();

    Progress checkpoint() throws SQLException;

    /** Pauses, and returns false if the WAL no longer needs a reset or the node is stopping. */
    boolean pause(long millis);
  }

  ReaderGaps(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.dueNanos = nanoTime.getAsLong();
    this.forceDueNanos = dueNanos;
  }

  /** Whether new reads should wait for the {@link #end} of a gap. */
  public boolean isInGap() {
    return !end.isDone();
  }

  /** Returns a future that completes when the current gap ends. The caller may cancel it. */
  public CompletableFuture<Void> end() {
    return end.copy();
  }

  /** Returns the number of gaps since the node started. */
  public long count() {
    return count.get();
  }

  /**
   * Whether a gap has timed out since the WAL was last reset. That happens if transactions cannot
   * end before a read on a second connection.
   */
  boolean hasFailed() {
    return failures.get() > 0;
  }

  void noteReset() {
    failures.set(0);
  }

  /** Whether the rest after the last attempt is over. */
  boolean isDue() {
    return nanoTime.getAsLong() - dueNanos >= 0;
  }

  /** Makes a gap if the running reads are short, and blocks until it ends. For one thread only. */
  void attempt(Wal wal) throws SQLException {
    boolean readsAreShort;
    try {
      readsAreShort = outlastReads(wal);
    } finally {
      restFor(MILLIS_MAX);
    }
    if (readsAreShort) {
      holdBackReads(wal);
    }
  }

  /**
   * Checkpoints the pages that the WAL has now, which succeeds once the older reads have ended.
   * Returns false if that takes too long.
   */
  private static boolean outlastReads(Wal wal) throws SQLException {
    long pages = wal.pages();
    for (long waited = 0; wal.checkpoint().copiedPages() < pages; ) {
      long pause = Math.max(POLL_MILLIS, waited / 2);
      if (waited >= MILLIS_MAX || !wal.pause(pause)) {
        return false;
      }
      waited += pause;
    }
    return true;
  }

  private void holdBackReads(Wal wal) throws SQLException {
    long began = nanoTime.getAsLong();
    try {
      awaitCheckpoint(wal, MILLIS_MAX);
    } finally {
      long millis = Math.min(millisSince(began), MILLIS_MAX);
      restFor((REST_FACTOR * millis) << Math.min(failures.get(), DOUBLINGS_MAX));
      if (millis == MILLIS_MAX) {
        failures.incrementAndGet();
      }
    }
  }

  /** Whether the rest after a failed {@link #force} is over. */
  boolean mayForce() {
    return nanoTime.getAsLong() - forceDueNanos >= 0;
  }

  /**
   * Makes a gap in which old snapshots are ended, and blocks until it ends. For one thread only.
   */
  void force(Wal wal, WalLimit limit) throws SQLException {
    boolean freed = false;
    limit.beginEviction();
    try {
      freed = awaitCheckpoint(wal, FORCED_MILLIS_MAX);
    } finally {
      limit.endEviction(freed);
      if (!freed) {
        forceDueNanos = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(FORCED_MILLIS_MAX);
      }
    }
  }

  /**
   * Holds back new reads until the whole WAL is checkpointed. Returns false if the time ran out.
   */
  private boolean awaitCheckpoint(Wal wal, long millisMax) throws SQLException {
    long began = nanoTime.getAsLong();
    count.incrementAndGet();
    // The timeout releases the reads even if this thread is stuck on a slow disk.
    end = new CompletableFuture<Void>().completeOnTimeout(null, millisMax, TimeUnit.MILLISECONDS);
    try {
      long pages = wal.pages();
      while (millisSince(began) < millisMax) {
        if (!wal.pause(POLL_MILLIS)) {
          return true;
        }
        // Under steady commits only the apply thread can catch up with the WAL. But commits may
        // also stop, because their clients wait to read.
        boolean quiet = wal.pages() == pages;
        if ((quiet || !wal.isNearlyCopied()) && copiesAll(wal) && staysCopied(wal)) {
          return true;
        }
        pages = wal.pages();
      }
      return false;
    } finally {
      end.complete(null);
    }
  }

  private static boolean copiesAll(Wal wal) throws SQLException {
    Progress progress = wal.checkpoint();
    return progress.pagesLeft() == 0 && progress.walPages() >= wal.pages();
  }

  /**
   * A write that began before the checkpoint ended cannot reset the WAL, and extends it instead.
   */
  private static boolean staysCopied(Wal wal) throws SQLException {
    return !wal.pause(SETTLE_MILLIS) || copiesAll(wal);
  }

  private void restFor(long millis) {
    dueNanos = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - nanos);
  }
}
