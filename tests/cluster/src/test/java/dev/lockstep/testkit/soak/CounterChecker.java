package dev.lockstep.testkit.soak;

/** Checks that the increments of a counter with one writer are applied exactly once. */
final class CounterChecker {
  private final String name;
  private final SoakReport report;
  private long attempts;
  private long acknowledged;

  CounterChecker(String name, SoakReport report) {
    this.name = name;
    this.report = report;
  }

  /** Notes an increment before it is sent. Without an answer it may or may not be applied. */
  void attempt() {
    attempts++;
  }

  void acknowledge(long value) {
    check(value, acknowledged + 1);
    acknowledged = value;
    report.count("Checked", "increments at " + name);
  }

  void read(long value) {
    check(value, acknowledged);
  }

  private void check(long value, long min) {
    if (value < min || value > attempts) {
      report.violation(
          name, "the counter is " + value + ", not between " + min + " and " + attempts);
    }
  }
}
