package dev.lockstep.sql.rows;

import java.util.Objects;

/**
 * The canonical values between two bounds, in the order of {@link SqliteValues#compare}. An
 * interval without a lower bound begins with NULL, and one without an upper bound ends with {@link
 * SqliteValues#UNKNOWN}. Where an interval is expected, null stands for all values.
 */
record Interval(Object low, boolean lowExcluded, Object high, boolean highExcluded) {
  /** Returns the interval of a single value, or null (all values) if the value is unknown. */
  static Interval point(Object value) {
    return value == SqliteValues.UNKNOWN ? null : new Interval(value, false, value, false);
  }

  static Interval from(Object low) {
    return new Interval(low, false, SqliteValues.UNKNOWN, false);
  }

  boolean isPoint() {
    return Objects.equals(low, high);
  }

  boolean meets(Interval other) {
    return beginsBeforeEndOf(other) && other.beginsBeforeEndOf(this);
  }

  private boolean beginsBeforeEndOf(Interval other) {
    int order = SqliteValues.compare(low, other.high);
    return order < 0 || (order == 0 && !lowExcluded && !other.highExcluded);
  }

  /** Returns the smallest interval that contains both intervals. Null stands for all values. */
  static Interval hull(Interval a, Interval b) {
    if (a == null || b == null) {
      return null;
    }
    int lows = SqliteValues.compare(a.low, b.low);
    int highs = SqliteValues.compare(a.high, b.high);
    Interval lower = lows < 0 || (lows == 0 && b.lowExcluded) ? a : b;
    Interval upper = highs > 0 || (highs == 0 && b.highExcluded) ? a : b;
    return new Interval(lower.low, lower.lowExcluded, upper.high, upper.highExcluded);
  }

  @Override
  public String toString() {
    String upper = high == SqliteValues.UNKNOWN ? "" : String.valueOf(high);
    return isPoint()
        ? upper
        : (lowExcluded ? "(" : "[")
            + (low == null ? "" : low)
            + ".."
            + upper
            + (highExcluded ? ")" : "]");
  }
}
