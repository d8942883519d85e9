package dev.lockstep.sql.function;

import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongToIntFunction;

/**
 * The client's place in one call of a date function: how far its clocks are from UTC at the time
 * that the modifiers so far have come to. Does what SQLite does with the C library's local time.
 *
 * <p>Source: {@code toLocaltime} and {@code parseModifier} in {@code date.c} of SQLite 3.54.
 */
final class ClientOffset {
  /** 2038-01-18. */
  private static final long LAST_MILLIS = 2_147_385_600_000L;

  /** How often SQLite guesses again which time of UTC a local time is. */
  private static final int GUESSES_MAX = 4;

  private final LongToIntFunction offsets;
  private final PlainSqlite plain;
  private final Object time;

  /**
   * @param offsets seconds ahead of UTC at a second since 1970; not asked for times after
   *     2038-01-18
   * @param time the call's time value, no word for the present
   */
  ClientOffset(LongToIntFunction offsets, PlainSqlite plain, Object time) {
    this.offsets = offsets;
    this.plain = plain;
    this.time = time;
  }

  /** Seconds to add to UTC for local time; null if these modifiers lead to no time at all. */
  Long toLocal(List<Object> modifiers) throws SQLException {
    Long utc = millis(modifiers);
    return utc == null ? null : (Long) (long) offset(utc);
  }

  /**
   * Seconds to add to local time for UTC; null if these modifiers lead to no time at all. Where the
   * clocks show a time twice it is one of both, and where they never show it a time nearby: those
   * that SQLite finds.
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
      // The C library may not know other years: SQLite takes a similar one for them.
      LocalDateTime other = LocalDateTime.ofEpochSecond(second, 0, ZoneOffset.UTC);
      second = other.withYear(2000 + other.getYear() % 4).toEpochSecond(ZoneOffset.UTC);
    }
    return offsets.applyAsInt(second);
  }
}
