package dev.lockstep.examples.shop;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * How long to wait for something that others bring about: as long as they get nearer to it. On a
 * busy machine a node may need minutes to start, and that is no failure; that nothing has changed
 * for a while is one.
 */
final class Patience {
  /** How long nothing may change. */
  static final Duration LIMIT = Duration.ofSeconds(60);

  private static final long TELL_NANOS = Duration.ofSeconds(10).toNanos();

  private final String goal;
  private final Duration limit;
  private final LongSupplier nanoTime;
  private final Consumer<String> teller;
  private String state;
  private long changedNanos;
  private long toldNanos;

  /**
   * @param goal what is waited for, such as "a leader"
   * @param limit how long nothing may change
   * @param teller is told every few seconds what is waited for, and how far it is
   */
  Patience(String goal, Duration limit, LongSupplier nanoTime, Consumer<String> teller) {
    this.goal = goal;
    this.limit = limit;
    this.nanoTime = nanoTime;
    this.teller = teller;
    this.changedNanos = nanoTime.getAsLong();
    this.toldNanos = changedNanos;
  }

  /**
   * To be called while the goal has not been reached.
   *
   * @param newState how far it is, for people; another text than before is a sign of progress
   * @throws DemoFailure if there has been none for too long
   */
  void look(String newState) {
    long now = nanoTime.getAsLong();
    if (!newState.equals(state)) {
      state = newState;
      changedNanos = now;
    } else if (now - changedNanos > limit.toNanos()) {
      throw new DemoFailure(
          "Waited for %s, and nothing has changed for %d s: %s"
              .formatted(goal, limit.toSeconds(), state));
    }
    if (now - toldNanos > TELL_NANOS) {
      toldNanos = now;
      teller.accept("waiting for " + goal + ": " + state);
    }
  }
}
