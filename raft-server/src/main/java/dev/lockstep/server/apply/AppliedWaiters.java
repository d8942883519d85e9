package dev.lockstep.server.apply;

import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.ReplicatedLog;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The callbacks that wait for a log index to be applied. Thread-safe. */
final class AppliedWaiters {
  private static final Logger LOG = LoggerFactory.getLogger(AppliedWaiters.class);

  private record Key(long index, long number) implements Comparable<Key> {
    @Override
    public int compareTo(Key other) {
      int byIndex = Long.compare(index, other.index);
      return byIndex != 0 ? byIndex : Long.compare(number, other.number);
    }
  }

  private final ConcurrentSkipListMap<Key, ReplicatedLog.Completion> waiting =
      new ConcurrentSkipListMap<>();
  private final AtomicLong numbers = new AtomicLong();
  private final LongSupplier applied;
  private volatile LogFailure stopped;

  AppliedWaiters(LongSupplier applied) {
    this.applied = applied;
  }

  Replica.Waiting add(long index, ReplicatedLog.Completion completion) {
    if (index <= applied.getAsLong()) {
      complete(completion, null);
      return () -> {};
    }
    Key key = new Key(index, numbers.getAndIncrement());
    waiting.put(key, completion);
    // Recheck: the entry may have been applied, or the replica stopped, in the meantime.
    LogFailure failure = stopped;
    if (failure != null || index <= applied.getAsLong()) {
      end(key, index <= applied.getAsLong() ? null : failure);
    }
    return () -> waiting.remove(key);
  }

  /** Completes the waiters whose index has been applied. */
  void release() {
    long index = applied.getAsLong();
    for (Map.Entry<Key, ReplicatedLog.Completion> first = waiting.firstEntry();
        first != null && first.getKey().index() <= index;
        first = waiting.firstEntry()) {
      end(first.getKey(), null);
    }
  }

  /** Fails all current and future waiters. */
  void stop(LogFailure failure) {
    stopped = failure;
    fail(failure);
  }

  /** Fails the current waiters. */
  void fail(LogFailure failure) {
    for (Key key : waiting.keySet()) {
      end(key, failure);
    }
  }

  int count() {
    return waiting.size();
  }

  private void end(Key key, LogFailure failure) {
    ReplicatedLog.Completion completion = waiting.remove(key);
    if (completion != null) {
      complete(completion, failure);
    }
  }

  private static void complete(ReplicatedLog.Completion completion, LogFailure failure) {
    try {
      completion.completed(failure);
    } catch (RuntimeException e) {
      LOG.error("reporting an applied entry threw an exception", e);
    }
  }
}
