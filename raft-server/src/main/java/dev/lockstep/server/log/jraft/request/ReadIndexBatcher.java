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
 * Finds read indexes for many reads at a time. The leader asks the others in rounds whether it
 * still leads. A read that comes during a round cannot use that one's answers, and shares the next
 * one with all others that wait by then: a crowd of readers costs the members little more than one.
 * Safe for use by several threads.
 */
public final class ReadIndexBatcher {
  private static final Logger LOG = LoggerFactory.getLogger(ReadIndexBatcher.class);

  /** Rounds begin so far apart that each has some reads to share it; but none waits for long. */
  private static final long APART_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  /** The engine may forget a round: later ones do not wait for it any longer. */
  private static final long FORGOTTEN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long LOOK_MILLIS = 1;

  /** The era of reads that need nobody's answer, and so share no round. */
  private static final int ALONE = -1;

  private final Engine engine;

  /** That of the connections to the others, where their answers arrive. */
  private final Executor eventLoop;

  /** Runs something there in a millisecond or so. */
  private final Executor soon;

  private final LongSupplier nanoTime;

  private List<OpenRead> waiting = new ArrayList<>();
  private boolean scheduled;

  /** Rounds without an answer. Those that were forgotten are of an earlier era. */
  private int open;

  private int era;
  private long lastBegunNanos;

  /** About how long a round takes when no member is busy; 0 before the first. */
  private long shortestNanos;

  /** Reads that know their index, which is not applied yet. */
  private final NavigableMap<Long, List<OpenRead>> behind = new TreeMap<>();

  private boolean looking;
  private volatile long appliedIndex;

  /** The member that asks. */
  public interface Engine {
    /** Whether it leads and there are no others, so that their answers need not be waited for. */
    boolean isAlone();

    /**
     * Begins a round.
     *
     * @return false if that would block: nothing is done then
     */
    boolean ask(RpcResponseClosure<ReadIndexResponse> answer);

    /** Has the engine find the index of one read as soon as it can. */
    void askInTurn(OpenRead read);

    /** The last entry that is applied here, those of the engine included. */
    long appliedIndex();
  }

  public ReadIndexBatcher(Engine engine, ScheduledExecutorService eventLoop) {
    this(
        engine,
        eventLoop,
        task -> eventLoop.schedule(task, LOOK_MILLIS, TimeUnit.MILLISECONDS),
        System::nanoTime);
  }

  ReadIndexBatcher(Engine engine, Executor eventLoop, Executor soon, LongSupplier nanoTime) {
    this.engine = engine;
    this.eventLoop = eventLoop;
    this.soon = soon;
    this.nanoTime = nanoTime;
  }

  /** Ends the read when its index is known and applied. */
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

  /** To be called now and then, too. */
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
      // The member is being closed, and says so.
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
        round.reads.forEach(engine::askInTurn);
      }
    } catch (RuntimeException e) {
      round.end(false);
      round.fail(EngineFailures.stopped("the engine takes no read: " + e));
    }
  }

  /** All commands up to this index are applied. */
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

  /** Ends reads that know their index when that is applied. */
  public void whenApplied(long index, List<OpenRead> reads) {
    if (!isApplied(index)) {
      reads.forEach(read -> read.found(index));
      synchronized (this) {
        if (index > appliedIndex) {
          behind.computeIfAbsent(index, key -> new ArrayList<>()).addAll(reads);
          lookSoon();
          return;
        }
      }
    }
    reads.forEach(read -> read.end(index, null));
  }

  /** The engine applies entries of its own, too, and tells nobody. */
  private void lookSoon() {
    if (!looking) {
      looking = true;
      try {
        soon.execute(this::look);
      } catch (RejectedExecutionException e) {
        LOG.debug("closed while reads wait; the log fails them", e);
      }
    }
  }

  private void look() {
    applied(engine.appliedIndex());
    synchronized (this) {
      looking = false;
      behind.values().forEach(reads -> reads.removeIf(OpenRead::isOver));
      behind.values().removeIf(List::isEmpty);
      if (!behind.isEmpty()) {
        lookSoon();
      }
    }
  }

  /** The reads that share the answers of the others. */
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
     * @param answered whether it took as long as others do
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
          // Slowly longer again, should the network change.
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
