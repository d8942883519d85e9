package dev.lockstep.sql.runtime.function;

import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongToIntFunction;

/**
 * Computes the client's UTC offset for a call such as {@code datetime(x, '+1 day', 'localtime')}.
 * The offset is taken at the time that results from the preceding modifiers, just as SQLite does
 * with the C library's local time.
 *
 * <p>Source: {@code toLocaltime} and {@code parseModifier} in {@code date.c} of SQLite 3.54.
 */
final class ClientOffset {
  /** 2038-01-18, after which SQLite no longer trusts the C library's local time. */
  private static final long LAST_MILLIS = 2_147_385_600_000L;

  /** The most iterations that SQLite uses to convert a local time to UTC. */
  private static final int GUESSES_MAX = 4;

  private final LongToIntFunction offsets;
  private final PlainSqlite plain;
  private final Object time;

  /**
   * Creates the offset calculator for one call.
   *
   * @param offsets maps an epoch second, no later than 2038-01-18, to the UTC offset in seconds
   * @param time the call's time value, with 'now' already resolved
   */
  ClientOffset(LongToIntFunction offsets, PlainSqlite plain, Object time) {
    this.offsets = offsets;
    this.plain = plain;
    this.time = time;
  }

  /**
   * Returns the seconds to add to UTC to get local time, or null if the modifiers give no valid
   * time.
   */
  Long toLocal(List<Object> modifiers) throws SQLException {
    Long utc = millis(modifiers);
    return utc == null ? null : (Long) (long) offset(utc);
  }

  /**
   * Returns the seconds to add to local time to get UTC, or null if the time is invalid. A local
   * time that daylight saving repeats or skips is resolved as in SQLite.
   *
   * @param modifiers the date function's modifiers, such as '+1 day', to apply to the time first
   */
  Long toUtc(List<Object> modifiers) throws SQLException {
    Long local = millis(modifiers);
    if (local == null) {
      return null;
    }
    long guess = local;
    long error = 0;
    for (int i = 0; i == 0 || (error != 0 && i < GUESSES_MAX); i++) {
      guess -= error;
      error = guess + offset(guess) * 1_000L - local;
    }
    return (guess - local) / 1_000;
  }

  private Long millis(List<Object> modifiers) throws SQLException {
    List<Object> arguments = new ArrayList<>(modifiers.size() + 2);
    arguments.add(time);
    arguments.addAll(modifiers);
    arguments.add("subsec");
    Object seconds = plain.call("unixepoch", arguments.toArray());
    return seconds == null ? null : (Long) Math.round(((Number) seconds).doubleValue() * 1_000);
  }

  private int offset(long millis) {
    long second = Math.floorDiv(millis, 1_000L);
    if (millis < 0 || millis > LAST_MILLIS) {
      // SQLite looks up time zone offsets only between 1970 and 2038. Like SQLite, map any other
      // year to a year near 2000 with the same place in the leap year cycle.
      LocalDateTime other = LocalDateTime.ofEpochSecond(second, 0, ZoneOffset.UTC);
      second = other.withYear(2000 + other.getYear() % 4).toEpochSecond(ZoneOffset.UTC);
    }
    return offsets.applyAsInt(second);
  }
}
