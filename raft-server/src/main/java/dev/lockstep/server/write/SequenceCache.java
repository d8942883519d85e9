package dev.lockstep.server.write;

import dev.lockstep.protocol.NumberRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Numbers of sequences that the log has set aside for the time in which it is held for a
 * transaction. Whoever asks gets them without an entry. Safe for use by several threads; never
 * blocks.
 */
final class SequenceCache {
  /** Numbers of a sequence that nobody has asked for lately. They are lost with the leader. */
  static final long IDLE_COUNT = 1_000;

  /** Of one in use: ten thousand a second for as long as a transaction may keep others waiting. */
  static final long BUSY_COUNT = 100_000;

  static final int SEQUENCES_MAX = 1_000;

  private static final long LATELY_NANOS = TimeUnit.MINUTES.toNanos(1);

  private enum State {
    /** Numbers come from the log. */
    NONE,
    /** The log is about to be held, or to set them aside. Who asks, waits. */
    EXPECTED,
    FILLED
  }

  private final LongPredicate leads;
  private final LongSupplier nanoTime;

  // Guarded by this.
  private final Map<String, Long> askedNanos = new HashMap<>();
  private final Map<String, NumberRange> left = new HashMap<>();
  private final List<Runnable> waiting = new ArrayList<>();
  private State state = State.NONE;
  private long term;

  /**
   * @param leads whether this node leads a term
   */
  SequenceCache(LongPredicate leads, LongSupplier nanoTime) {
    this.leads = leads;
    this.nanoTime = nanoTime;
  }

  /** Takes so many numbers, if they are here now; else returns null. */
  synchronized NumberRange take(String sequence, long count) {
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
   * Takes so many numbers, now or as soon as the expected ones have come. One of the two is called,
   * and must not block.
   *
   * @param propose asks the log instead. No stock is expected meanwhile, so the proposal is not
   *     kept back by a hold that has numbers for it
   */
  synchronized void take(String sequence, long count, Consumer<NumberRange> got, Runnable propose) {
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
   * To be called before the log is held. If it returns true, {@link #close} must follow.
   *
   * @return false if another hold has the stock
   */
  synchronized boolean expect() {
    if (state != State.NONE) {
      return false;
    }
    state = State.EXPECTED;
    return true;
  }

  /** How many numbers of a sequence are to be set aside. */
  synchronized long countFor(String sequence) {
    Long asked = askedNanos.get(sequence);
    return asked != null && nanoTime.getAsLong() - asked < LATELY_NANOS ? BUSY_COUNT : IDLE_COUNT;
  }

  /** The log has set these aside in this term. Serves those who wait. */
  synchronized void fill(long inTerm, List<NumberRange> ranges) {
    term = inTerm;
    ranges.forEach(range -> left.put(range.sequence(), range));
    enter(State.FILLED);
  }

  /**
   * Nobody gets numbers from here any more.
   *
   * @return those that nobody has got
   */
  synchronized List<NumberRange> close() {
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
