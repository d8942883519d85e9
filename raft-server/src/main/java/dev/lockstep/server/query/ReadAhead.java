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
 * The next batches of a cursor, read while its client is busy with those before. One thread reads,
 * from {@link #begin} until {@link #add} or {@link #fail} says that it has ended, and has the
 * reader meanwhile. Safe for use by several threads.
 */
final class ReadAhead {
  /** With two, the reading goes on while a fetch takes one. */
  private static final int BATCHES_MIN = 2;

  /** For a client that has taken so many, while there is plenty of memory. */
  static final int BATCHES_MAX = 8;

  /** Too short for all of these to be read, if each has at least {@link #LARGE_BYTES}. */
  private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final int LARGE_BYTES = 64 << 10;

  private record Batch(RowBatch rows, RowsMemory memory) {}

  private final Deque<Batch> batches = new ArrayDeque<>(BATCHES_MAX);
  private final MemoryBudget budget;

  /** Batches that the client has taken, and the size of the last one. */
  private long taken;

  private int takenBytes;

  /** Kept for the fetch that would have met it. */
  private Throwable failure;

  private boolean reading;
  private volatile boolean hurried;
  private CompletableFuture<Void> changed = new CompletableFuture<>();

  /**
   * @param budget accounts the batches
   */
  ReadAhead(MemoryBudget budget) {
    this.budget = budget;
  }

  private int batchesMax() {
    return taken >= BATCHES_MAX && budget.hasPlenty() ? BATCHES_MAX : BATCHES_MIN;
  }

  /** Whether the caller is to read now. */
  synchronized boolean begin() {
    if (reading || failure != null || batches.size() >= batchesMax()) {
      return false;
    }
    reading = true;
    hurried = false;
    return true;
  }

  /**
   * Takes rows over, with their memory.
   *
   * @param more whether further ones are worth reading
   * @return whether the reading goes on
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

  /** The reading has ended with this. */
  synchronized void fail(Throwable cause) {
    failure = cause;
    reading = false;
    changed.complete(null);
  }

  /** Ends the reading after its present row; the event tells when the reader is free. */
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
   * Lets some batches of a long result come together, if none is here. To wake a waiting thread for
   * each of them costs the reading one a tenth of its time.
   */
  void gather() {
    if (isOutrun()) {
      LockSupport.parkNanos(GATHER_NANOS);
    }
  }

  private synchronized boolean isOutrun() {
    return reading && batches.isEmpty() && takenBytes >= LARGE_BYTES && batchesMax() > BATCHES_MIN;
  }

  /** The event that {@link #take} has something, or that the reader is free. */
  synchronized CompletableFuture<Void> ready() {
    return reading && batches.isEmpty() ? changed.copy() : CompletableFuture.completedFuture(null);
  }

  /** Whether nothing is here, nor on its way. */
  synchronized boolean isEmpty() {
    return !reading && failure == null && batches.isEmpty();
  }

  /** The first rows that are here, so many at most; null if there are none. */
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

  /** Gives the rows and their memory back, once the reading has ended. */
  synchronized void clear() {
    batches.forEach(batch -> batch.memory().close());
    batches.clear();
  }
}
