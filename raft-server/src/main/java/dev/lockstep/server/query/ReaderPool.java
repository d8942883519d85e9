package dev.lockstep.server.query;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.share.NodeShares;
import dev.lockstep.server.share.Resource;
import dev.lockstep.server.share.Share;
import dev.lockstep.server.state.WalLimit;
import dev.lockstep.sql.runtime.connection.CacheBudget;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bounded pool of read-only SQLite connections, which are opened on demand and closed when idle.
 * If no connection is free, callers wait in a bounded queue with a timeout. Thread-safe.
 */
public final class ReaderPool implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReaderPool.class);

  /** How long a request waits for a free pooled connection. */
  private static final long WAIT_MILLIS = 5_000;

  /** How long an unused pooled connection stays open. */
  private static final long IDLE_NANOS = 30_000_000_000L;

  /** A sentinel log index that matches no snapshot. */
  private static final long NO_INDEX = -1;

  private final Supplier<Path> file;
  private final int readersMax;
  private final Share share;
  private final CacheBudget caches;
  private final int waitersMax;

  /**
   * The memory budget for queries whose rows the client has not finished fetching. It covers the
   * large texts and blobs that SQLite keeps in native memory between fetches.
   */
  private final MemoryBudget openRows;

  /**
   * Limits the number of threads that prefetch rows to half of the processors, since clients may
   * never ask for those rows.
   */
  private final Semaphore readsAhead =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

  /** The idle SQLite connections, most recently used first. */
  private final Deque<Idle> idle = new ArrayDeque<>();

  /** The waiting callers. Each future completes with a lease, or with null on timeout or close. */
  private final Deque<CompletableFuture<Lease>> waiters = new ArrayDeque<>();

  private boolean closed;

  private record Idle(PooledReader reader, long sinceNanos) {}

  /** Creates the pool of one database, with its share of the node's {@code readersMax}. */
  public ReaderPool(
      Supplier<Path> file, int readersMax, int waitersMax, NodeShares.Account shares) {
    this(
        file,
        readersMax,
        waitersMax,
        Math.max(Runtime.getRuntime().maxMemory() / 4, 3L * Limits.ROW_BYTES_MAX),
        shares);
  }

  ReaderPool(
      Supplier<Path> file,
      int readersMax,
      int waitersMax,
      long openRowsBytesMax,
      NodeShares.Account shares) {
    this.share = shares.of(Resource.READERS);
    this.caches = shares.readerCaches();
    this.openRows = new MemoryBudget(openRowsBytesMax, shares.of(Resource.CURSOR_BYTES));
    this.file = file;
    this.readersMax = readersMax;
    this.waitersMax = waitersMax;
  }

  /**
   * Waits until a pooled connection is free.
   *
   * @return a lease on the connection, which the caller must release
   */
  public Lease take(Request request) throws RefusedException {
    Lease lease = request.await(queue());
    if (lease == null) {
      throw new RefusedException(Failures.busy("all readers of this node are in use"));
    }
    return lease;
  }

  /**
   * Leases a pooled connection for the node's own background work. Returns null if none becomes
   * free in time.
   */
  public Lease take() {
    return Blocking.join(queue());
  }

  private synchronized CompletableFuture<Lease> queue() {
    admitWaiters();
    if (!closed && hasRoom()) {
      share.add(1);
      return CompletableFuture.completedFuture(new Lease());
    }
    if (closed || waiting() >= waitersMax) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Lease> turn = new CompletableFuture<>();
    waiters.add(turn);
    return turn.completeOnTimeout(null, WAIT_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Closes the connections that have been idle too long, and ends any snapshots that the remaining
   * idle connections have open.
   */
  public void sweep(long nanoTime) {
    List<PooledReader> unused = new ArrayList<>();
    Path current = file.get();
    synchronized (this) {
      // Another database may have freed slots.
      admitWaiters();
      for (Iterator<Idle> each = idle.iterator(); each.hasNext(); ) {
        Idle candidate = each.next();
        if (nanoTime - candidate.sinceNanos() > IDLE_NANOS
            || !isFit(candidate.reader(), current, NO_INDEX)) {
          each.remove();
          unused.add(candidate.reader());
        }
      }
    }
    unused.forEach(ReaderPool::closeQuietly);
  }

  /**
   * Returns whether an idle connection can be reused, which requires that it is open on the current
   * database file. Also ends the connection's snapshot, unless the snapshot is at the given log
   * index.
   */
  private static boolean isFit(PooledReader reader, Path current, long index) {
    try {
      reader.keepOnly(index);
      return reader.file().equals(current);
    } catch (SQLException e) {
      LOG.warn("a reader did not end its snapshot", e);
      return false;
    }
  }

  public synchronized int leased() {
    return (int) share.used();
  }

  public synchronized int waiting() {
    waiters.removeIf(CompletableFuture::isDone);
    return waiters.size();
  }

  public synchronized int idle() {
    return idle.size();
  }

  /**
   * Closes the pool and its idle connections. Leased connections are closed when they are returned.
   */
  @Override
  public void close() {
    List<Idle> unused;
    List<CompletableFuture<Lease>> refused;
    synchronized (this) {
      closed = true;
      unused = new ArrayList<>(idle);
      idle.clear();
      refused = new ArrayList<>(waiters);
      waiters.clear();
    }
    unused.forEach(each -> closeQuietly(each.reader()));
    refused.forEach(each -> each.complete(null));
  }

  private synchronized Idle takeIdle() {
    return idle.poll();
  }

  private void giveBack(PooledReader reader, boolean healthy) {
    boolean keep;
    synchronized (this) {
      keep = reader != null && healthy && !closed && !reader.reader().isWorn();
      if (keep) {
        idle.push(new Idle(reader, System.nanoTime()));
      }
      share.add(-1);
      admitWaiters();
    }
    if (reader != null && !keep) {
      closeQuietly(reader);
    }
  }

  private boolean hasRoom() {
    return share.used() < share.limit(readersMax);
  }

  /** Gives the free slots to the callers that have waited longest. */
  private void admitWaiters() {
    while (!waiters.isEmpty() && hasRoom()) {
      share.add(1);
      if (!waiters.poll().complete(new Lease())) {
        share.add(-1);
      }
    }
  }

  private static void closeQuietly(PooledReader reader) {
    try {
      reader.reader().close();
    } catch (SQLException e) {
      LOG.warn("a reader did not close", e);
    }
  }

  /**
   * A reference-counted lease on one pooled SQLite connection. The connection itself is not
   * thread-safe.
   */
  public final class Lease {
    private PooledReader reader;
    private long acceptedIndex = NO_INDEX;
    private volatile ReadAhead ahead;
    private int users = 1;
    private int cursors;
    private boolean healthy = true;

    private final long takenNanos = System.nanoTime();

    private Lease() {}

    /** Whether this lease must end because its snapshot keeps the WAL above its limit. */
    public boolean isTooOld(WalLimit limit) {
      return limit.isTooOld(takenNanos);
    }

    /**
     * Returns the leased SQLite connection for a new request, after stopping any thread that is
     * prefetching rows on it.
     */
    public SqliteReader reader(Request request) throws SQLException, RefusedException {
      ReadAhead reading = ahead;
      if (reading != null) {
        request.await(reading.hurry());
      }
      return reader();
    }

    /**
     * Returns the leased SQLite connection. The first call may have to open it, which blocks on
     * disk I/O.
     */
    public SqliteReader reader() throws SQLException {
      if (reader == null) {
        Path current = file.get();
        for (Idle found = takeIdle(); found != null; found = takeIdle()) {
          if (isFit(found.reader(), current, acceptedIndex)) {
            reader = found.reader();
            return reader.reader();
          }
          closeQuietly(found.reader());
        }
        reader = new PooledReader(current, caches);
      }
      return reader.reader();
    }

    /**
     * Lets this lease's queries reuse the SQLite snapshot that an earlier query left open on the
     * pooled connection, instead of starting a new one. The snapshot is reused only if {@code
     * appliedIndex} is the last Raft log entry that it includes.
     */
    void accept(long appliedIndex) {
      acceptedIndex = appliedIndex;
    }

    /**
     * Fixes the SQLite snapshot that this lease's queries will read, reusing an open snapshot if
     * possible. Call {@link #reader()} first.
     *
     * @param indexMin the Raft log index that the snapshot must include; this method throws if the
     *     snapshot is older
     * @param health supplies the reason why the node cannot serve reads, which is then thrown, or
     *     null
     */
    PinnedState pin(long indexMin, Supplier<Failure> health) throws SQLException, RefusedException {
      return reader.pin(indexMin, health);
    }

    /**
     * Marks the leased SQLite connection as unfit for reuse. When the lease ends, the connection is
     * closed and not returned to the pool.
     */
    public synchronized void spoil() {
      healthy = false;
    }

    Semaphore readsAhead() {
      return readsAhead;
    }

    MemoryBudget openRows() {
      return openRows;
    }

    synchronized void retainCursor() {
      users++;
      cursors++;
    }

    void releaseCursor() {
      synchronized (this) {
        cursors--;
      }
      release();
    }

    synchronized boolean hasOneCursor() {
      return cursors == 1;
    }

    /**
     * Records that a cursor is prefetching rows on the leased connection, so that other requests
     * stop the prefetch before using the connection.
     */
    void lendTo(ReadAhead reading) {
      ahead = reading;
    }

    public void release() {
      synchronized (this) {
        if (--users > 0) {
          return;
        }
        if (users < 0) {
          throw new IllegalStateException("a reader was given back twice");
        }
      }
      if (reader != null) {
        try {
          reader.rest();
        } catch (SQLException e) {
          LOG.warn("a reader did not end its snapshot", e);
          spoil();
        }
      }
      giveBack(reader, healthy);
    }
  }
}
