package dev.lockstep.testkit.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/**
 * A discrete event loop with virtual time. Everything in a simulation runs as an event, on the one
 * thread that calls {@link #step}. The same seed gives the same events.
 */
public final class Simulation {
  private static final int RECENT_MAX = 300;
  private static final boolean PRINT = Boolean.getBoolean("lockstep.simulation.print");

  private final long seed;
  private final Chance chance;
  private final Thread thread = Thread.currentThread();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::micros).thenComparingLong(Event::order));
  private final Deque<String> recent = new ArrayDeque<>();
  private long micros;
  private long order;
  private long traceHash = 0xcbf29ce484222325L;
  private long eventCount;

  private record Event(long micros, long order, String what, Runnable action) {}

  public Simulation(long seed) {
    this.seed = seed;
    this.chance = new Chance(seed);
  }

  public long seed() {
    return seed;
  }

  public Chance chance() {
    return chance;
  }

  public long nowMicros() {
    return micros;
  }

  public long nowMillis() {
    return micros / 1_000;
  }

  /** Schedules an event. Events due at the same time run in the order in which they were added. */
  public void after(long delayMicros, String what, Runnable action) {
    checkThread();
    events.add(new Event(micros + Math.max(0, delayMicros), order++, what, action));
  }

  /** Runs the next event, or returns false if there is none. */
  public boolean step() {
    checkThread();
    Event event = events.poll();
    if (event == null) {
      return false;
    }
    micros = event.micros;
    eventCount++;
    note(event.what);
    event.action.run();
    return true;
  }

  /**
   * Runs at most {@code eventsMax} events until the condition holds, and returns whether it does.
   */
  public boolean runUntil(BooleanSupplier condition, long eventsMax) {
    for (long i = 0; i < eventsMax; i++) {
      if (condition.getAsBoolean()) {
        return true;
      }
      if (!step()) {
        break;
      }
    }
    return condition.getAsBoolean();
  }

  public void runForMillis(long millis) {
    long end = micros + millis * 1_000;
    while (!events.isEmpty() && events.peek().micros <= end) {
      step();
    }
    micros = end;
  }

  /** Appends a line to the trace. */
  public void note(String text) {
    long hash = (traceHash ^ micros) * 0x100000001b3L;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
    }
    traceHash = hash;
    if (recent.size() == RECENT_MAX) {
      recent.removeFirst();
    }
    recent.addLast(text);
    if (PRINT) {
      System.out.println(micros + " " + text);
    }
  }

  /** Returns a hash of the whole trace, including order and timestamps. */
  public long traceHash() {
    return traceHash;
  }

  public long eventCount() {
    return eventCount;
  }

  /** Returns the most recent trace lines, for failure reports. */
  public List<String> recent() {
    return new ArrayList<>(recent);
  }

  void checkThread() {
    if (Thread.currentThread() != thread) {
      throw new SimulationFailure(
          "called by " + Thread.currentThread().getName() + ", but a simulation has one thread");
    }
  }
}
