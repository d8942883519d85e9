package dev.lockstep.server.sequence;

import dev.lockstep.protocol.NumberRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Sequence values reserved in advance. Clients can use them without a log entry while a long
 * transaction keeps other writes out of the log. Thread-safe; never blocks.
 */
public final class SequenceCache {
  /**
   * How many values to reserve from a sequence that has not been used recently. If the leader
   * fails, reserved values are lost and leave a gap in the sequence.
   */
  static final long IDLE_COUNT = 1_000;

  /**
   * How many values of a recently used sequence are put in the cache. They must last while a long
   * transaction blocks other writes, by default for up to 10 seconds. This count therefore allows
   * 10,000 values per second.
   */
  static final long BUSY_COUNT = 100_000;

  static final int SEQUENCES_MAX = 1_000;

  private static final long LATELY_NANOS = TimeUnit.MINUTES.toNanos(1);

  private enum State {
    /** Nothing is cached, so each allocation needs a log entry. */
    NONE,
    /** The cache is about to be filled, and requests for sequence values wait until it is. */
    EXPECTED,
    FILLED
  }

  private final LongPredicate leads;
  private final LongSupplier nanoTime;

  // The time of the last request for each sequence. Guarded by {@code this}.
  private final Map<String, Long> askedNanos = new HashMap<>();
  private final Map<String, NumberRange> left = new HashMap<>();
  private final List<Runnable> waiting = new ArrayList<>();
  private State state = State.NONE;
  private long term;

  /**
   * Creates an empty cache.
   *
   * @param leads tests whether this node is the leader in the given Raft term
   */
  public SequenceCache(LongPredicate leads, LongSupplier nanoTime) {
    this.leads = leads;
    this.nanoTime = nanoTime;
  }

  /** Takes {@code count} cached values, or returns null if there are too few. */
  public synchronized NumberRange take(String sequence, long count) {
    NumberRange range = left.get(sequence);
    if (range == null || range.count() < count || !leads.test(term)) {
      return null;
    }
    if (range.count() == count) {
      left.remove(sequence);
    } else {
      left.put(
          sequence,
          new NumberRange(sequence, range.number(count), range.increment(), range.count() - count));
    }
    askedNanos.put(sequence, nanoTime.getAsLong());
    return new NumberRange(sequence, range.first(), range.increment(), count);
  }

  /**
   * Gets {@code count} values of a sequence, from the cache if possible. If the cache is about to
   * be filled, the attempt is postponed until then. Exactly one of the two callbacks is called, and
   * it must not block.
   *
   * @param got receives the values if the cache has enough
   * @param propose otherwise allocates the values through the Raft log. It runs under this object's
   *     lock, so that no long transaction can block the log between the cache miss and the
   *     allocation
   */
  public synchronized void take(
      String sequence, long count, Consumer<NumberRange> got, Runnable propose) {
    if (askedNanos.size() > SEQUENCES_MAX) {
      askedNanos.clear();
    }
    askedNanos.put(sequence, nanoTime.getAsLong());
    if (state == State.EXPECTED) {
      waiting.add(() -> take(sequence, count, got, propose));
      return;
    }
    NumberRange range = take(sequence, count);
    if (range == null) {
      propose.run();
    } else {
      got.accept(range);
    }
  }

  /**
   * Makes requests for sequence values wait until the cache has been filled. A long transaction
   * must call this before it blocks other writes to the log. Otherwise a request could find the
   * cache empty, and get stuck allocating values through the blocked log. If this method returns
   * true, the caller must call {@link #close} later.
   *
   * @return false if the cache is already in use
   */
  synchronized boolean expect() {
    if (state != State.NONE) {
      return false;
    }
    state = State.EXPECTED;
    return true;
  }

  /**
   * Returns how many values of the sequence to reserve, which depends on whether it was used
   * recently.
   */
  synchronized long countFor(String sequence) {
    Long asked = askedNanos.get(sequence);
    return asked != null && nanoTime.getAsLong() - asked < LATELY_NANOS ? BUSY_COUNT : IDLE_COUNT;
  }

  /**
   * Fills the cache with sequence values reserved in the given Raft term, and serves the requests
   * that were waiting for them.
   */
  synchronized void fill(long inTerm, List<NumberRange> ranges) {
    term = inTerm;
    ranges.forEach(range -> left.put(range.sequence(), range));
    enter(State.FILLED);
  }

  /** Removes the values of some sequences, and returns those that are unused. */
  synchronized List<NumberRange> remove(Set<String> sequences) {
    return sequences.stream().map(left::remove).filter(Objects::nonNull).toList();
  }

  /**
   * Empties the cache.
   *
   * @return the unused values
   */
  public synchronized List<NumberRange> close() {
    List<NumberRange> unused = List.copyOf(left.values());
    left.clear();
    enter(State.NONE);
    return unused;
  }

  private void enter(State next) {
    state = next;
    List<Runnable> served = List.copyOf(waiting);
    waiting.clear();
    served.forEach(Runnable::run);
  }
}
