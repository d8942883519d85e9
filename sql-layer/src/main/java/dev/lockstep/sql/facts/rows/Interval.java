package dev.lockstep.sql.facts.rows;

import java.util.Objects;

/**
 * A range of values between two bounds. The values are normalized by {@link SqliteValues#canonical}
 * and ordered by {@link SqliteValues#compare}. A missing lower bound is represented by NULL, and a
 * missing upper bound by {@link SqliteValues#UNKNOWN}. Throughout this package, a null {@code
 * Interval} means all values.
 */
record Interval(Object low, boolean lowExcluded, Object high, boolean highExcluded) {
  /** Returns the interval of a single value, or null (all values) if the value is unknown. */
  @SuppressWarnings("ReferenceEquality")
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
  @SuppressWarnings("ReferenceEquality")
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
