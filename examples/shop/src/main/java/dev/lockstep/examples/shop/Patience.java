package dev.lockstep.examples.shop;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A timeout that restarts whenever there is progress. On a busy machine a node may need minutes to
 * start, so only a long stall counts as a failure.
 */
final class Patience {
  /** How long to wait without progress. */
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
   * Starts the timeout.
   *
   * @param goal what the caller waits for, such as "a leader"
   * @param limit how long to wait without progress
   * @param teller receives a progress message every few seconds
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
   * Checks for progress. Call repeatedly until the goal is reached.
   *
   * @param newState describes the current state; any change of this text counts as progress
   * @throws DemoFailure if there was no progress for too long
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
