package dev.lockstep.sql.catalog;

/**
 * The range of a sequence, and what happens at its end.
 *
 * @param descends whether the increment is negative, so that the end is {@code min}
 */
public record SequenceLimits(long min, long max, boolean descends, boolean cycles) {
  /** Returns the limits of a sequence that has recorded none. */
  public static SequenceLimits impliedBy(long start) {
    return widest(start, start == -1);
  }

  /** Returns PostgreSQL's default limits, extended to include the first value. */
  public static SequenceLimits widest(long start, boolean descends) {
    return descends
        ? new SequenceLimits(Long.MIN_VALUE, Math.max(-1, start), true, false)
        : new SequenceLimits(Math.min(1, start), Long.MAX_VALUE, false, false);
  }

  /** Whether the sequence ends or begins again before 64 bits are used up. */
  public boolean areEnforced() {
    return cycles || (descends ? min > -Long.MAX_VALUE : max < Long.MAX_VALUE);
  }

  /** Returns the value with which a cycle begins. */
  public long first() {
    return descends ? max : min;
  }

  public boolean contain(long value) {
    return min <= value && value <= max;
  }

  /** Returns the condition that a value, given as SQL, lies beyond the end. */
  public String isBeyondEnd(String value) {
    return value + (descends ? " < " + min : " > " + max);
  }

  /** Returns the limits as options of CREATE SEQUENCE. */
  public String options() {
    return "MINVALUE %s MAXVALUE %s%s".formatted(min, max, cycles ? " CYCLE" : "");
  }
}
