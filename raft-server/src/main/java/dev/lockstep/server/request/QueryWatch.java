package dev.lockstep.server.request;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.request.Appetites.Appetite;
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
import java.util.function.LongSupplier;

/**
 * Keeps queries from taking the process beyond its limit of memory. While any run, it looks at what
 * the process has, and interrupts the youngest when that is too much. A query may take hundreds of
 * MB before SQLite notices an interruption, so only as many {@link Newcomers} begin at once as
 * there is room for; a text that is known to be modest never waits. Writes are not its concern:
 * they must have one result on all replicas. Safe for use by several threads.
 */
public final class QueryWatch {
  static final Failure TOO_LARGE =
      Failures.statement("53200", "the query needs more memory than this node has left");

  static final Failure GIVES_WAY =
      new Failure(FailureKind.BUSY, "53200", "other queries are using the memory of this node");

  private static final long LOOK_MILLIS = 20;

  /** A younger query has not taken much, and is likely to end by itself. */
  private static final long LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** Growth of the process, while a query runs, that says nothing against it. */
  private static final long MODEST_BYTES = 16L << 20;

  /** How long a query is a newcomer: if the process does not grow, if it does, and a greedy one. */
  private static final long MODEST_NEWCOMER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long NEWCOMER_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long GREEDY_NEWCOMER_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** What a query has taken may be there for a moment after its end. */
  private static final long AFTERMATH_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * How long greedy queries begin one by one after several have exhausted the memory. All of those
   * were ended, and if they were repeated together none might ever finish.
   */
  private static final long ONE_BY_ONE_NANOS = TimeUnit.SECONDS.toNanos(60);

  private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Null where memory cannot be watched. */
  private final ProcessMemory memory;

  // For the one look that runs at a time.
  private final MemoryGauge gauge;

  /** When a query was last seen during which the process has grown. */
  private long hungryNanos;

  /** When several queries have last exhausted the memory together. */
  private long collidedNanos;

  /** Whether nothing ran at the end of the last look: what has come since is not of queries. */
  private boolean rested = true;

  private final LongSupplier nanoTime;
  private final Executor later;
  private final Appetites appetites = new Appetites();
  private final Newcomers newcomers;
  private final Set<Query> running = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean looking = new AtomicBoolean();

  /** Whether a query has begun since the last look. */
  private volatile boolean used;

  /** That of the gauge. */
  private volatile long grownBytes;

  /** Whether a query has ended since the last look whose memory the allocator may keep. */
  private final AtomicBoolean freed = new AtomicBoolean();

  /** One that is running. */
  public final class Query {
    private final Request request;
    private final int text;
    private final Appetite expected;
    private final AtomicBoolean newcomer = new AtomicBoolean();

    // Set before other threads know it.
    private long beganNanos;
    private long grownBefore;

    /** Whether memory was short while it ran. */
    private volatile boolean crowded;

    private Query(Request request) {
      this.request = request;
      this.text = Appetites.textOf(request.message());
      this.expected = appetites.of(text);
    }

    /** SQLite has stopped working for it. */
    public void end() {
      if (running.remove(this)) {
        Appetite shown = shown();
        if (shown != expected) {
          appetites.note(text, shown);
        }
        leavePlace();
        if (!isModest()) {
          freed.set(true);
          lookLater();
        }
      }
    }

    private Appetite shown() {
      if (isModest()) {
        // One that was ended early has not shown what it would have taken.
        return request.isOver() ? expected : Appetite.MODEST;
      }
      if (crowded) {
        return Appetite.GREEDY;
      }
      return expected == Appetite.MODEST && isLong(nanoTime.getAsLong())
          ? Appetite.UNKNOWN
          : expected;
    }

    private boolean isLong(long now) {
      return now - beganNanos >= LONG_NANOS;
    }

    private boolean isModest() {
      return grownBytes - grownBefore < MODEST_BYTES;
    }

    /** The driver cannot ask again for the rows of a cursor that was interrupted. */
    private boolean isRepeatable() {
      return !(request.message() instanceof ClientMessage.Fetch);
    }

    private long newcomerNanos() {
      if (expected == Appetite.GREEDY) {
        return GREEDY_NEWCOMER_NANOS;
      }
      return isModest() ? MODEST_NEWCOMER_NANOS : NEWCOMER_NANOS;
    }

    private void leavePlace() {
      if (newcomer.get() && newcomer.getAndSet(false)) {
        newcomers.leave();
      }
    }
  }

  /**
   * @param memory null if it cannot be watched
   * @param later runs the next look when its time has come
   */
  QueryWatch(ProcessMemory memory, LongSupplier nanoTime, Executor later) {
    this.memory = memory;
    this.gauge =
        memory == null
            ? null
            : new MemoryGauge(
                memory.limitBytes(), memory.heapBytesMax(), memory.residentBytes().getAsLong());
    this.newcomers = new Newcomers(gauge == null ? 0 : gauge.newcomersMax());
    this.nanoTime = nanoTime;
    this.later = later;
    this.hungryNanos = nanoTime.getAsLong() - AFTERMATH_NANOS;
    this.collidedNanos = nanoTime.getAsLong() - ONE_BY_ONE_NANOS;
  }

  static QueryWatch ofThisProcess(ScheduledExecutorService timer) {
    return new QueryWatch(
        ProcessMemory.ofThisProcess().orElse(null),
        System::nanoTime,
        look -> timer.schedule(look, LOOK_MILLIS, TimeUnit.MILLISECONDS));
  }

  /**
   * Begins a query, which may have to wait for that, and may be ended with 53200. The caller says
   * afterwards by {@link Request#enter} how it is interrupted.
   *
   * @return what the caller must end
   */
  public Query begin(Request request) throws RefusedException {
    Query query = new Query(request);
    if (memory == null) {
      return query;
    }
    try {
      if (query.expected != Appetite.MODEST) {
        awaitPlace(query);
      }
      query.beganNanos = nanoTime.getAsLong();
      query.grownBefore = grownBytes;
      running.add(query);
      keepLooking();
      return query;
    } catch (RuntimeException | Error e) {
      running.remove(query);
      query.leavePlace();
      throw e;
    }
  }

  private void awaitPlace(Query query) throws RefusedException {
    CompletableFuture<Boolean> admitted =
        newcomers.enter(query.expected == Appetite.GREEDY, nanoTime.getAsLong());
    try {
      keepLooking();
      if (!query.request.await(admitted)) {
        throw new RefusedException(GIVES_WAY);
      }
    } finally {
      // However the wait has ended: a place that was given is the query's, and none comes later.
      query.newcomer.set(!admitted.cancel(false) && admitted.join());
    }
  }

  private void keepLooking() {
    if (!used) {
      used = true;
    }
    lookLater();
  }

  private void lookLater() {
    if (looking.get() || !looking.compareAndSet(false, true)) {
      return;
    }
    boolean scheduled = false;
    try {
      later.execute(this::look);
      scheduled = true;
    } catch (RejectedExecutionException e) {
      // The node has stopped.
      newcomers.refuseSince(nanoTime.getAsLong());
    } finally {
      if (!scheduled) {
        looking.set(false);
      }
    }
  }

  private void look() {
    boolean wasUsed = used;
    used = false;
    try {
      judge(nanoTime.getAsLong());
    } finally {
      rested = running.isEmpty();
      looking.set(false);
      if (wasUsed || freed.get() || !running.isEmpty() || newcomers.hasWaiters()) {
        lookLater();
      }
    }
  }

  private void judge(long now) {
    List<Query> oldestFirst =
        running.stream()
            .filter(query -> query.isLong(now))
            .sorted(Comparator.comparingLong(query -> query.beganNanos - now))
            .toList();
    measure(oldestFirst, now);
    MemoryGauge.Level level = gauge.level();
    if (level == MemoryGauge.Level.EXHAUSTED && oldestFirst.size() > 1) {
      collidedNanos = now;
    }
    newcomers.setPlaces(gauge.newcomersMax(), now - collidedNanos < ONE_BY_ONE_NANOS);
    newcomers.refuseSince(now - WAIT_NANOS);
    for (Query query : oldestFirst) {
      if (now - query.beganNanos >= query.newcomerNanos()) {
        query.leavePlace();
      }
      if (level != MemoryGauge.Level.AMPLE) {
        query.crowded = true;
        query.request.outcome().interruptAgain();
      }
    }
    if (level == MemoryGauge.Level.CROWDED) {
      endYoungest(oldestFirst);
    } else if (level == MemoryGauge.Level.EXHAUSTED) {
      endAll(oldestFirst);
    }
    // What is kept would pass for the node's own, and leave less and less room.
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

  /** Never the oldest, so that one of them comes to its end. */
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
      // One that has had the room to itself would fail again.
      boolean again = queries.size() > 1 && query.isRepeatable();
      query.request.outcome().end(again ? GIVES_WAY : TOO_LARGE);
    }
  }
}
