package dev.lockstep.server.request;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Keeps queries within the process's memory limit, and enforces the {@link TemporaryFileLimit}.
 * Thread-safe.
 *
 * <p>A query must acquire a permit before it handles large text or blob values, and must reserve
 * memory for the final phase of sorting such values. To catch other memory growth, this class polls
 * the process's resident size, and interrupts the newest query when memory is low.
 *
 * <p>A write is monitored only while the leader runs it as a trial, or as a step of a transaction.
 * Interrupting it while its log entry is applied would make the replicas diverge.
 */
public final class QueryMemoryGuard {
  public static final Failure TOO_LARGE =
      Failures.statement(
          SqlState.OUT_OF_MEMORY, "the query needs more memory than this node has left");

  static final Failure GIVES_WAY =
      new Failure(
          FailureKind.BUSY,
          SqlState.OUT_OF_MEMORY.code(),
          "other queries are using the memory of this node");

  private static final long POLL_MILLIS = 20;

  /**
   * The minimum age at which a query may be cancelled. A younger query has not allocated much, and
   * is likely to finish by itself.
   */
  private static final long LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** A query counts as using little memory if the process grows by less than this while it runs. */
  private static final long MODEST_BYTES = 16L << 20;

  /**
   * At least this many queries may handle medium-sized texts or blobs at the same time; each needs
   * a permit to do so. With fewer permits, a few long queries could block all others.
   */
  private static final int MEDIUM_PERMITS_MIN = 4;

  /**
   * How many copies of a row SQLite holds during a sort: the separate values, the encoded record,
   * the sorter's copy and the output.
   */
  private static final long COPIES = 4;

  /** How long a finished query's memory may still be resident. */
  private static final long AFTERMATH_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * If concurrent queries exhaust the memory, all of them are cancelled. For this long afterwards,
   * queries with large values run one at a time; otherwise their retries could exhaust the memory
   * again and never finish.
   */
  private static final long ONE_BY_ONE_NANOS = TimeUnit.SECONDS.toNanos(60);

  /**
   * The minimum memory granted to a write: enough to read one maximum-size row and store another.
   */
  private static final long WRITE_ROOM_BYTES_MIN = 2L * QueryMemory.VALUE_BYTES_MAX;

  private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Measures the process's memory; null on platforms where that is not possible. */
  private final ProcessMemory memory;

  // Estimates the memory left for queries. Used only by the periodic check, which never runs
  // concurrently.
  private final MemoryGauge gauge;

  /**
   * When the periodic memory check last saw a running query that seemed to use much memory. Memory
   * cannot be measured per query, so the check goes by how much the process has grown since the
   * query began.
   */
  private long hungryNanos;

  /** The last time at which several concurrent queries exhausted the memory. */
  private long collidedNanos;

  /** Whether no query was running at the end of the last periodic memory check. */
  private boolean rested = true;

  private final TemporaryFileLimit temporary;
  private final LongSupplier nanoTime;
  private final Executor later;
  private final Permits medium = new Permits(QueryMemory.MEDIUM_BYTES);
  private final Permits large = new Permits(QueryMemory.VALUE_BYTES_MAX);

  /** The memory reserved by running sorts, and by sorts whose rows are still being fetched. */
  private final AtomicLong sortedBytes = new AtomicLong();

  private volatile long sortedBytesMax;

  /** The native memory available to queries, as of the last periodic check. */
  private volatile long roomBytes = Long.MAX_VALUE;

  private final Set<Query> running = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean pollScheduled = new AtomicBoolean();

  /** Whether a query has started since the last periodic check. */
  private volatile boolean used;

  /** The sum of all increases in the process's resident memory size, as last measured. */
  private volatile long grownBytes;

  /**
   * Whether a memory-intensive query has ended since the last periodic check. The native allocator
   * may still retain that query's memory.
   */
  private final AtomicBoolean freed = new AtomicBoolean();

  /** A running query. Confined to the thread that executes its request. */
  public final class Query implements QueryMemory {
    private final Request request;
    private final TemporaryFileLimit.Usage usage = temporary.usage(this::abort);
    private Runnable interrupt = () -> {};

    /** Aborts the work that goes on after the request's answer; null before that answer. */
    private volatile Consumer<Failure> abortAfterAnswer;

    /** The size up to which all values of one row fit in memory together. */
    private int valueBytesCap = VALUE_BYTES_MAX;

    /**
     * The semaphore from which this query holds a permit to handle large text or blob values; null
     * if it holds no permit.
     */
    private Permits permits;

    /** The bytes that this query has reserved for sorting. Included in {@link #sortedBytes}. */
    private long sortBytes;

    // When the query started or resumed. Set before it is added to {@link #running}.
    private volatile long beganNanos;
    private volatile long grownBefore;

    private Query(Request request) {
      this.request = request;
    }

    /**
     * Registers the action that interrupts this query if its request is aborted. The action is
     * unregistered while the query waits for memory, so this object keeps it in order to register
     * it again afterwards.
     */
    public void enter(Runnable newInterrupt) throws RefusedException {
      interrupt = newInterrupt;
      request.enter(newInterrupt);
    }

    /**
     * Returns the memory limits that a read-only SQLite connection must enforce while it runs this
     * query.
     */
    public QueryMemory room() {
      return memory == null ? UNCOUNTED : this;
    }

    /**
     * Limits the size of the query's values, so that those of one row fit in memory together.
     *
     * @param largeValues how many large values the query may hold at once
     * @return the limit
     */
    public int capValues(int largeValues) {
      valueBytesCap = Math.max(SMALL_BYTES, QueryMemoryGuard.this.valueBytesMax(largeValues));
      return valueBytesCap;
    }

    /** Keeps the query monitored while its thread prefetches rows for a later request. */
    public void continueAfterAnswer(Consumer<Failure> abort) {
      abortAfterAnswer = abort;
    }

    private void abort(Failure why) {
      Consumer<Failure> abort = abortAfterAnswer;
      if (abort != null) {
        abort.accept(why);
      } else {
        request.outcome().interruptAgain();
        request.outcome().end(why);
      }
    }

    /**
     * Returns a test of whether this query has written since this call, or null unless temporary
     * files are at their limit. A query that streams its rows fills its files in fetches that are
     * too short for the periodic check.
     */
    public BooleanSupplier watchIfOutOfRoom() {
      return temporary.watchIfReached();
    }

    @Override
    public int valueBytesMax() {
      // Only a reader asks. It enforces this limit, and forecasts the sorts of larger rows.
      usage.sortsUnforeseen = permits != null && !temporary.countsByThread();
      return Math.min(valueBytesCap, permits == null ? SMALL_BYTES : permits.valueBytesMax());
    }

    @Override
    public boolean widen() {
      boolean capped = valueBytesMax() == valueBytesCap;
      Permits wanted = permits == null ? medium : large;
      // The query needs a permit for larger values, and may have to wait for it. Release its
      // current permit and memory first. Otherwise the waiting query could block other queries, or
      // be cancelled to free memory for them.
      end();
      try {
        if (capped || !awaitPermit(wanted)) {
          // The query may not have larger values, or waited too long for them. Abort the request.
          // Aborting normally interrupts the SQLite connection, which here would only break the
          // transaction's other open results. Calling check() first unregisters that interrupt.
          request.check();
          request.outcome().end(capped ? TOO_LARGE : GIVES_WAY);
          return false;
        }
        run();
        request.enter(interrupt);
        return true;
      } catch (RefusedException e) {
        // The request was aborted while it waited. No need to rethrow, because the request has
        // already recorded the error for the client.
        return false;
      }
    }

    private boolean awaitPermit(Permits wanted) throws RefusedException {
      CompletableFuture<Boolean> admitted = wanted.take(nanoTime.getAsLong());
      try {
        keepPolling();
        return request.await(admitted);
      } finally {
        // Withdraw the request for a permit. If the permit has already been granted, record it;
        // otherwise end() would never release it.
        permits = !admitted.cancel(false) && admitted.join() ? wanted : null;
      }
    }

    @Override
    public boolean holdSort(long bytes) {
      long more = bytes - sortBytes;
      long all = sortedBytes.addAndGet(more);
      if (more > 0 && all > sortedBytesMax) {
        sortedBytes.addAndGet(-more);
        request.outcome().end(bytes > sortedBytesMax ? TOO_LARGE : GIVES_WAY);
        return false;
      }
      sortBytes = bytes;
      return true;
    }

    /**
     * Hands the memory reserved for the last statement's sort over to the caller. The caller keeps
     * it reserved while the client fetches the sorted rows.
     *
     * @return an action that releases the reservation, to be run once on any thread; null if
     *     nothing is reserved
     */
    public Runnable handOverSort() {
      long bytes = sortBytes;
      sortBytes = 0;
      return bytes == 0 ? null : () -> sortedBytes.addAndGet(-bytes);
    }

    private void run() {
      beganNanos = nanoTime.getAsLong();
      grownBefore = grownBytes;
      running.add(this);
      keepPolling();
    }

    /** Releases the query's permit and memory, once SQLite has stopped running it. */
    public void end() {
      if (permits != null) {
        holdSort(0);
        permits.giveBack();
        permits = null;
      }
      if (running.remove(this) && !isModest()) {
        freed.set(true);
        schedulePoll();
      }
    }

    private boolean isModest() {
      return grownBytes - grownBefore < MODEST_BYTES;
    }

    /** Returns whether the driver can retry the request. An interrupted fetch cannot be retried. */
    private boolean isRepeatable() {
      return !(request.message() instanceof ClientMessage.Fetch);
    }
  }

  /**
   * Creates a guard.
   *
   * @param memory measures the process's memory use; null if the platform cannot measure it
   * @param later an executor that delays each task, used to schedule the next check of the memory
   *     use
   */
  QueryMemoryGuard(
      ProcessMemory memory, TemporaryFileLimit temporary, LongSupplier nanoTime, Executor later) {
    this.memory = memory;
    this.temporary = temporary;
    this.gauge =
        memory == null
            ? null
            : new MemoryGauge(
                memory.limitBytes(), memory.heapBytesMax(), memory.residentBytes().getAsLong());
    this.nanoTime = nanoTime;
    this.later = later;
    this.hungryNanos = nanoTime.getAsLong() - AFTERMATH_NANOS;
    this.collidedNanos = nanoTime.getAsLong() - ONE_BY_ONE_NANOS;
    if (gauge != null) {
      shareOut(false);
    }
  }

  /**
   * @param temporaryBytesMax the limit for temporary files, or 0 for the default
   */
  public static QueryMemoryGuard ofThisProcess(
      ScheduledExecutorService timer, long temporaryBytesMax) {
    return new QueryMemoryGuard(
        ProcessMemory.ofThisProcess().orElse(null),
        new TemporaryFileLimit(new TemporarySpace(), temporaryBytesMax),
        System::nanoTime,
        poll -> timer.schedule(poll, POLL_MILLIS, TimeUnit.MILLISECONDS));
  }

  /**
   * Starts monitoring a query, which may be aborted with SQLSTATE 53200 (out of memory) or 53100
   * (disk full). The caller then registers an interrupt action with {@link Query#enter}.
   *
   * @return a handle on which the caller must call {@link Query#end}
   */
  public Query begin(Request request) {
    Query query = beginWrite(request);
    query.usage.sortsUnforeseen = true;
    return query;
  }

  /** Like {@link #begin}, for a write that is not in the log. It may sort a whole index. */
  public Query beginWrite(Request request) {
    Query query = new Query(request);
    try {
      query.run();
      return query;
    } catch (RuntimeException | Error e) {
      running.remove(query);
      throw e;
    }
  }

  /**
   * Returns the maximum size of one text or blob for a statement on the write connection. The size
   * is chosen so that all of the statement's values fit in memory together. Monitoring memory use
   * instead would react too late, because SQLite cannot be interrupted while it computes a row.
   *
   * @param largeValues how many large values the statement may hold at once, besides the row it
   *     writes
   */
  public int valueBytesMax(int largeValues) {
    long room = Math.max(roomBytes, WRITE_ROOM_BYTES_MIN);
    return (int) Math.min(QueryMemory.VALUE_BYTES_MAX, room / (largeValues + 1));
  }

  /**
   * Recomputes the limits for queries from the memory that is currently available. One eighth is
   * for queries with medium-sized texts and blobs, three eighths for queries with large ones, and
   * half for sorting.
   *
   * @param oneByOne whether only one query at a time may handle large values
   */
  private void shareOut(boolean oneByOne) {
    roomBytes = gauge.roomBytes();
    long eighth = roomBytes / 8;
    long mediumCount = Math.max(MEDIUM_PERMITS_MIN, eighth / (COPIES * medium.valueBytesMax()));
    long largeCount = oneByOne ? 1 : Math.max(1, 3 * eighth / (COPIES * large.valueBytesMax()));
    boolean exhausted = gauge.level() == MemoryGauge.Level.EXHAUSTED;
    medium.setCount(exhausted ? 0 : mediumCount);
    large.setCount(exhausted ? 0 : largeCount);
    sortedBytesMax = 4 * eighth;
  }

  private void refuseSince(long nanos) {
    medium.refuseSince(nanos);
    large.refuseSince(nanos);
  }

  private void keepPolling() {
    if (!used) {
      used = true;
    }
    schedulePoll();
  }

  private void schedulePoll() {
    if (pollScheduled.get() || !pollScheduled.compareAndSet(false, true)) {
      return;
    }
    boolean scheduled = false;
    try {
      later.execute(this::poll);
      scheduled = true;
    } catch (RejectedExecutionException e) {
      // The timer rejects tasks because the node has stopped. Fail the queries that wait for
      // memory, since no periodic check will time them out.
      refuseSince(nanoTime.getAsLong());
    } finally {
      if (!scheduled) {
        pollScheduled.set(false);
      }
    }
  }

  private void poll() {
    boolean wasUsed = used;
    used = false;
    try {
      judge(nanoTime.getAsLong());
    } finally {
      rested = running.isEmpty();
      pollScheduled.set(false);
      if (wasUsed
          || freed.get()
          || !running.isEmpty()
          || medium.hasWaiters()
          || large.hasWaiters()) {
        schedulePoll();
      }
    }
  }

  private void judge(long now) {
    // Compute each query's age before sorting. A query may restart concurrently, which would change
    // its sort key in the middle of the sort.
    record Aged(Query query, long nanos) {}
    List<Query> oldestFirst =
        running.stream()
            .map(query -> new Aged(query, now - query.beganNanos))
            .filter(aged -> aged.nanos() >= LONG_NANOS)
            .sorted(Comparator.comparingLong(Aged::nanos).reversed())
            .map(Aged::query)
            .toList();
    temporary.enforce(oldestFirst.stream().map(query -> query.usage).toList(), roomBytes, now);
    if (memory != null) {
      judgeMemory(oldestFirst, now);
    }
  }

  private void judgeMemory(List<Query> oldestFirst, long now) {
    measure(oldestFirst, now);
    MemoryGauge.Level level = gauge.level();
    if (level == MemoryGauge.Level.EXHAUSTED && oldestFirst.size() > 1) {
      collidedNanos = now;
    }
    shareOut(now - collidedNanos < ONE_BY_ONE_NANOS);
    refuseSince(now - WAIT_NANOS);
    if (level != MemoryGauge.Level.AMPLE) {
      oldestFirst.forEach(query -> query.request.outcome().interruptAgain());
    }
    if (level == MemoryGauge.Level.CROWDED) {
      endYoungest(oldestFirst);
    } else if (level == MemoryGauge.Level.EXHAUSTED) {
      endAll(oldestFirst);
    }
    // Make the native allocator return the memory that finished queries have freed to the operating
    // system. Otherwise that memory would still be measured as in use, and less would be granted to
    // new queries.
    if (freed.getAndSet(false) && gauge.isSwollen() && !memory.trim().getAsBoolean()) {
      freed.set(true);
    }
  }

  private void measure(List<Query> longOnes, long now) {
    long resident = memory.residentBytes().getAsLong();
    if (resident < 0) {
      return;
    }
    boolean quiet = (rested || longOnes.isEmpty()) && now - hungryNanos >= AFTERMATH_NANOS;
    gauge.measured(resident, quiet);
    grownBytes = gauge.grownBytes();
    if (!longOnes.stream().allMatch(Query::isModest)) {
      hungryNanos = now;
    }
  }

  /**
   * Frees memory by cancelling the most recently started query that the driver can retry. Never
   * cancels the oldest query, so that at least one query can finish.
   */
  private static void endYoungest(List<Query> oldestFirst) {
    for (int i = oldestFirst.size() - 1; i > 0; i--) {
      Query query = oldestFirst.get(i);
      if (query.isRepeatable() && !query.request.outcome().over()) {
        query.request.outcome().end(GIVES_WAY);
        return;
      }
    }
  }

  private static void endAll(List<Query> queries) {
    for (Query query : queries) {
      // Let the client retry only if several queries were running. A query that exhausted the
      // memory on its own would just fail again.
      boolean again = queries.size() > 1 && query.isRepeatable();
      query.abort(again ? GIVES_WAY : TOO_LARGE);
    }
  }
}
