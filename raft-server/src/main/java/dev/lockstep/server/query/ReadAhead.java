package dev.lockstep.server.query;

import dev.lockstep.protocol.RowBatch;
import dev.lockstep.server.request.MemoryBudget;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A queue of row batches that a cursor prefetches while the client processes earlier batches. The
 * prefetching thread has exclusive use of the cursor's SQLite connection from {@link #begin} until
 * {@link #add} returns false or {@link #fail} is called. Thread-safe.
 */
final class ReadAhead {
  /**
   * The default number of row batches to prefetch. With two, one batch can be read from SQLite
   * while the client fetches the other.
   */
  private static final int BATCHES_MIN = 2;

  /**
   * The maximum number of row batches to prefetch. Prefetching goes this far ahead only if memory
   * is plentiful and the client has already fetched at least this many batches.
   */
  static final int BATCHES_MAX = 8;

  /**
   * How long a fetch that finds the queue empty sleeps to let prefetched batches accumulate.
   * Filling the queue with large batches takes longer than this.
   */
  private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final int LARGE_BYTES = 64 << 10;

  private record Batch(RowBatch rows, RowsMemory memory) {}

  private final Deque<Batch> batches = new ArrayDeque<>(BATCHES_MAX);
  private final MemoryBudget budget;

  /** The number of batches that the client has fetched. */
  private long taken;

  private int takenBytes;

  /**
   * The error that ended prefetching, or null. It is thrown only after the client has fetched the
   * batches queued before it.
   */
  private Throwable failure;

  private boolean reading;
  private volatile boolean hurried;
  private CompletableFuture<Void> changed = new CompletableFuture<>();

  /**
   * Creates an empty queue.
   *
   * @param budget the memory budget that the queued batches are charged to
   */
  ReadAhead(MemoryBudget budget) {
    this.budget = budget;
  }

  private int batchesMax() {
    return taken >= BATCHES_MAX && budget.hasPlenty() ? BATCHES_MAX : BATCHES_MIN;
  }

  /** Tries to start prefetching. Returns true if the caller must now read batches. */
  synchronized boolean begin() {
    if (reading || failure != null || batches.size() >= batchesMax()) {
      return false;
    }
    reading = true;
    hurried = false;
    return true;
  }

  /**
   * Queues a batch, and takes ownership of its memory reservation.
   *
   * @param more whether further batches are worth prefetching
   * @return whether the caller should continue reading
   */
  synchronized boolean add(RowBatch rows, RowsMemory memory, boolean more) {
    if (rows.rowCount() == 0) {
      memory.close();
    } else {
      batches.add(new Batch(rows, memory));
    }
    reading = more && !hurried && batches.size() < batchesMax();
    changed.complete(null);
    changed = new CompletableFuture<>();
    return reading;
  }

  /**
   * Ends prefetching, and records the error that stopped it. {@code cause} is null if there was no
   * error.
   */
  synchronized void fail(Throwable cause) {
    failure = cause;
    reading = false;
    changed.complete(null);
  }

  /**
   * Asks the prefetching thread to stop after its current row. Returns a future that completes when
   * that thread no longer uses the SQLite connection.
   */
  synchronized CompletableFuture<Void> hurry() {
    hurried = true;
    return reading ? changed.copy() : CompletableFuture.completedFuture(null);
  }

  boolean isHurried() {
    return hurried;
  }

  synchronized boolean isReading() {
    return reading;
  }

  /**
   * Sleeps briefly so that several batches of rows can accumulate, if the client is fetching faster
   * than rows are prefetched. Waking this thread for every batch would take a tenth of the
   * prefetching thread's time.
   */
  void gather() {
    if (isOutrun()) {
      LockSupport.parkNanos(GATHER_NANOS);
    }
  }

  private synchronized boolean isOutrun() {
    return reading && batches.isEmpty() && takenBytes >= LARGE_BYTES && batchesMax() > BATCHES_MIN;
  }

  /** Returns a future that completes when a batch is available or reading has stopped. */
  synchronized CompletableFuture<Void> ready() {
    return reading && batches.isEmpty() ? changed.copy() : CompletableFuture.completedFuture(null);
  }

  /**
   * Returns whether there is nothing to fetch: no rows are queued, no error is pending, and
   * prefetching is not running.
   */
  synchronized boolean isEmpty() {
    return !reading && failure == null && batches.isEmpty();
  }

  /** Removes up to {@code count} queued rows, or returns null if there are none. */
  synchronized RowBatch take(int count, int columns) throws SQLException {
    Batch batch = batches.poll();
    if (batch == null) {
      throwFailure();
      return null;
    }
    RowBatch first = batch.rows().first(count, columns);
    if (first.rowCount() < batch.rows().rowCount()) {
      batches.push(new Batch(batch.rows().after(first), batch.memory()));
    } else {
      batch.memory().close();
      taken++;
      takenBytes = first.byteCount();
    }
    return first;
  }

  private void throwFailure() throws SQLException {
    if (failure instanceof SQLException e) {
      throw e;
    } else if (failure instanceof RuntimeException e) {
      throw e;
    } else if (failure instanceof Error e) {
      throw e;
    }
  }

  /** Discards the queued batches and releases their memory. Call only after reading has stopped. */
  synchronized void clear() {
    batches.forEach(batch -> batch.memory().close());
    batches.clear();
  }
}
