package dev.lockstep.benchmarks;

/** The phase of a run (warm-up, measurement or end), shared by its threads. Thread-safe. */
final class LoadPhase {
  private volatile boolean measuring;
  private volatile boolean ended;

  void measure() {
    measuring = true;
  }

  void end() {
    ended = true;
  }

  boolean isMeasuring() {
    return measuring && !ended;
  }

  boolean hasEnded() {
    return ended;
  }
}
