package dev.lockstep.testkit.simulation;

import java.util.List;
import java.util.SplittableRandom;

/** The only source of randomness in a simulation, so that a seed reproduces a run. */
public final class Chance {
  private final SplittableRandom random;

  public Chance(long seed) {
    this(new SplittableRandom(seed));
  }

  private Chance(SplittableRandom random) {
    this.random = random;
  }

  /** Returns an independent generator, so that one component's draws do not affect another's. */
  public Chance split() {
    return new Chance(random.split());
  }

  public boolean with(double probability) {
    return probability > 0 && random.nextDouble() < probability;
  }

  /** Returns a random number from {@code min} to {@code max}, inclusive. */
  public long between(long min, long max) {
    return random.nextLong(min, max + 1);
  }

  public int below(int bound) {
    return random.nextInt(bound);
  }

  public <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  public long bits() {
    return random.nextLong();
  }

  /** Returns a random delay up to {@code max}, usually short (a uniform value, cubed). */
  long delay(long max) {
    double even = random.nextDouble();
    return (long) (even * even * even * max);
  }
}
