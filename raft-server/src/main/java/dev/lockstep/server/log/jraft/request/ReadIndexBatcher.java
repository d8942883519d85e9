package dev.lockstep.server.log.jraft.request;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.jraft.request.PendingReads.OpenRead;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches read-index requests. The leader confirms its leadership in heartbeat rounds. A read
 * cannot use a round that has already started, so all waiting reads share the next round. Many
 * readers then cost little more than one. Thread-safe.
 */
public final class ReadIndexBatcher {
  private static final Logger LOG = LoggerFactory.getLogger(ReadIndexBatcher.class);

  /**
   * The target interval between heartbeat rounds. A longer interval lets more reads share a round,
   * but adds latency.
   */
  private static final long APART_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  /**
   * A heartbeat round that gets no response within this time is assumed to have been dropped by
   * SOFAJRaft, and no longer delays later rounds.
   */
  private static final long FORGOTTEN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long POLL_MILLIS = 1;

  /**
   * A special {@link #era} value for the reads of a cluster with only one voter. The leader of such
   * a cluster need not confirm its leadership with heartbeats, so these reads are not batched.
   */
  private static final int ALONE = -1;

  private final Engine engine;

  /** The event loop of the peer connections, where responses arrive. */
  private final Executor eventLoop;

  /** Runs a task on the event loop after about a millisecond. */
  private final Executor soon;

  private final LongSupplier nanoTime;

  private List<OpenRead> waiting = new ArrayList<>();
  private boolean scheduled;

  /**
   * The number of heartbeat rounds that await a response. When overdue rounds are abandoned, this
   * count is reset and {@link #era} is incremented, so that late responses do not change the count.
   */
  private int open;

  private int era;
  private long lastBegunNanos;

  /**
   * The approximate duration of a heartbeat round when no member is busy; 0 until a round has
   * completed.
   */
  private long shortestNanos;

  /** The reads that wait for this member to apply their read index, keyed by that index. */
  private final NavigableMap<Long, List<OpenRead>> behind = new TreeMap<>();

  private boolean pollScheduled;
  private volatile long appliedIndex;

  /** The Raft operations that the batcher needs. */
  public interface Engine {
    /** Whether this member is the leader and the only voter. */
    boolean isAlone();

    /**
     * Starts a read-index request, which the leader confirms with a round of heartbeats.
     *
     * @return false if the request was not started because that would block
     */
    boolean ask(RpcResponseClosure<ReadIndexResponse> answer);

    /**
     * Passes one read to SOFAJRaft's own queue of read-index requests, which handles it as soon as
     * possible.
     */
    void enqueueRead(OpenRead read);

    /**
     * Returns the index of the last entry applied on this member, including internal Raft entries.
     */
    long appliedIndex();
  }

  public ReadIndexBatcher(Engine engine, ScheduledExecutorService eventLoop) {
    this(
        engine,
        eventLoop,
        task -> eventLoop.schedule(task, POLL_MILLIS, TimeUnit.MILLISECONDS),
        System::nanoTime);
  }

  ReadIndexBatcher(Engine engine, Executor eventLoop, Executor soon, LongSupplier nanoTime) {
    this.engine = engine;
    this.eventLoop = eventLoop;
    this.soon = soon;
    this.nanoTime = nanoTime;
  }

  /** Queues a read, which completes once its read index is known and applied. */
  public void add(OpenRead read) {
    if (engine.isAlone()) {
      ask(new Round(List.of(read), ALONE));
      return;
    }
    synchronized (this) {
      waiting.add(read);
    }
    beginIfDue();
  }

  /**
   * Starts a heartbeat round for the waiting reads, unless too many rounds are already in progress.
   * Must also be called periodically.
   */
  public void beginIfDue() {
    synchronized (this) {
      if (scheduled || waiting.isEmpty() || !isDue(nanoTime.getAsLong())) {
        return;
      }
      scheduled = true;
    }
    try {
      eventLoop.execute(this::begin);
    } catch (RejectedExecutionException e) {
      // The event loop has stopped because this member is closing. Start the heartbeat round on
      // this thread, so that the waiting reads fail.
      begin();
    }
  }

  private boolean isDue(long nowNanos) {
    if (open > 0 && nowNanos - lastBegunNanos > FORGOTTEN_NANOS) {
      era++;
      open = 0;
    }
    return open <= shortestNanos / APART_NANOS;
  }

  private void begin() {
    Round round;
    synchronized (this) {
      scheduled = false;
      round = new Round(waiting, era);
      waiting = new ArrayList<>();
      open++;
      lastBegunNanos = round.begunNanos;
    }
    ask(round);
  }

  private void ask(Round round) {
    try {
      if (!engine.ask(round)) {
        round.end(false);
        round.reads.forEach(engine::enqueueRead);
      }
    } catch (RuntimeException e) {
      round.end(false);
      round.fail(EngineFailures.stopped("SOFAJRaft rejected the read: " + e));
    }
  }

  /**
   * Records that all entries up to the index are applied, and completes the reads that were waiting
   * for them.
   */
  public void applied(long index) {
    Map<Long, List<OpenRead>> ready;
    synchronized (this) {
      appliedIndex = Math.max(appliedIndex, index);
      if (behind.isEmpty()) {
        return;
      }
      Map<Long, List<OpenRead>> done = behind.headMap(appliedIndex, true);
      ready = new TreeMap<>(done);
      done.clear();
    }
    ready.forEach((known, reads) -> reads.forEach(read -> read.end(known, null)));
  }

  public boolean isApplied(long index) {
    return index <= appliedIndex || index <= engine.appliedIndex();
  }

  /** Completes the reads once the given index is applied. */
  public void whenApplied(long index, List<OpenRead> reads) {
    if (!isApplied(index)) {
      reads.forEach(read -> read.found(index));
      synchronized (this) {
        if (index > appliedIndex) {
          behind.computeIfAbsent(index, key -> new ArrayList<>()).addAll(reads);
          scheduleCheck();
          return;
        }
      }
    }
    reads.forEach(read -> read.end(index, null));
  }

  /**
   * Schedules a check of the applied index. Polling is needed because SOFAJRaft applies its
   * internal entries without notifying the state machine.
   */
  private void scheduleCheck() {
    if (!pollScheduled) {
      pollScheduled = true;
      try {
        soon.execute(this::checkApplied);
      } catch (RejectedExecutionException e) {
        LOG.debug("closed while reads wait; the log fails them", e);
      }
    }
  }

  private void checkApplied() {
    applied(engine.appliedIndex());
    synchronized (this) {
      pollScheduled = false;
      behind.values().forEach(reads -> reads.removeIf(OpenRead::isOver));
      behind.values().removeIf(List::isEmpty);
      if (!behind.isEmpty()) {
        scheduleCheck();
      }
    }
  }

  /** One heartbeat round and the reads that share it. */
  private final class Round extends RpcResponseClosureAdapter<ReadIndexResponse> {
    private final List<OpenRead> reads;
    private final int ofEra;
    private final long begunNanos = nanoTime.getAsLong();
    private boolean ended;

    private Round(List<OpenRead> reads, int ofEra) {
      this.reads = reads;
      this.ofEra = ofEra;
    }

    @Override
    public void run(Status status) {
      ReadIndexResponse answer = getResponse();
      boolean found = status.isOk() && answer != null && answer.getSuccess();
      end(found);
      if (found) {
        whenApplied(answer.getIndex(), reads);
      } else {
        fail(
            status.isOk()
                ? new LogFailure(LogFailure.Kind.NOT_LEADER, "no majority says that it leads")
                : EngineFailures.ofRead(status));
      }
    }

    /**
     * Marks this heartbeat round as finished, and starts the next round if it is due.
     *
     * @param answered whether the round succeeded, so that its duration is a valid sample
     */
    private void end(boolean answered) {
      if (ofEra == ALONE) {
        return;
      }
      synchronized (ReadIndexBatcher.this) {
        if (!ended && ofEra == era) {
          open--;
        }
        ended = true;
        if (answered) {
          long took = nanoTime.getAsLong() - begunNanos;
          // Raise the recorded shortest round-trip time slightly with each sample, so that it
          // adapts if the network becomes slower.
          long known = shortestNanos == 0 ? took : shortestNanos + shortestNanos / 64;
          shortestNanos = Math.min(known, took);
        }
      }
      beginIfDue();
    }

    private void fail(LogFailure why) {
      reads.forEach(read -> read.end(-1, why));
    }
  }
}
