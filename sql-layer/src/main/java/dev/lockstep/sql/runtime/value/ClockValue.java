package dev.lockstep.sql.runtime.value;

import java.time.Instant;

/**
 * Packs the time that a statement sees into one {@code long}: the milliseconds since 1970 in the
 * lower 48 bits, and the further microseconds above them. So a plain number of milliseconds, as in
 * entries before format 6, is a valid value, and drivers of any version can hand one back.
 */
public final class ClockValue {
  private static final int MILLIS_BITS = 48;
  private static final int MICROS_MAX = 999;

  private ClockValue() {}

  /** Returns the system's time. */
  public static long now() {
    Instant now = Instant.now();
    return of(now.toEpochMilli(), now);
  }

  /**
   * Adds the microseconds of an instant to its millisecond. Any other millisecond gets the most, so
   * that time does not go back. The first millisecond of a second gets no microseconds, because the
   * SQL that reads the clock removes {@code .000}.
   */
  public static long of(long millis, Instant near) {
    if (millis % 1_000 == 0 || millis >>> MILLIS_BITS != 0) {
      return millis;
    }
    long micros = millis != near.toEpochMilli() ? MICROS_MAX : near.getNano() / 1_000 % 1_000;
    return millis | (micros << MILLIS_BITS);
  }

  public static long millis(long clock) {
    return clock - ((long) micros(clock) << MILLIS_BITS);
  }

  /** Returns the microseconds beyond the last full millisecond. */
  public static int micros(long clock) {
    long upper = clock >>> MILLIS_BITS;
    return upper <= MICROS_MAX ? (int) upper : 0;
  }
}
