package dev.lockstep.sql.runtime.value;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongToIntFunction;

/**
 * A session's time zone, which converts between instants and local times as PostgreSQL does. An
 * instant is given as its time in UTC.
 *
 * <p>The methods throw an {@link IllegalStateException} if they need offsets that are not known.
 *
 * @param offsets maps an epoch second to the seconds east of UTC; null for UTC
 */
public record SessionZone(LongToIntFunction offsets) {
  private static final int DAY_SECONDS = 86_400;

  public boolean isUtc() {
    return offsets == null;
  }

  /** Returns the seconds east of UTC at an instant. */
  public int offsetAt(LocalDateTime instant) {
    return offsetAt(instant.toEpochSecond(ZoneOffset.UTC));
  }

  private int offsetAt(long second) {
    return isUtc() ? 0 : offsets.applyAsInt(second);
  }

  public LocalDateTime toLocal(LocalDateTime instant) {
    return instant.plusSeconds(offsetAt(instant));
  }

  /** A time that the clocks skip has the earlier offset, and a repeated time the later one. */
  public LocalDateTime toInstant(LocalDateTime local) {
    long second = local.toEpochSecond(ZoneOffset.UTC);
    int later = offsetAt(second + DAY_SECONDS);
    return local.minusSeconds(
        offsetAt(second - later) == later ? later : offsetAt(second - DAY_SECONDS));
  }

  /**
   * Returns a local time that compares with other local times as the instant compares with their
   * instants. No local time stands for the first pass through a repeated hour, so such an instant
   * lies just before that hour.
   */
  public LocalDateTime toComparand(LocalDateTime instant) {
    LocalDateTime local = toLocal(instant);
    long before = instant.toEpochSecond(ZoneOffset.UTC);
    long after = toInstant(local).toEpochSecond(ZoneOffset.UTC);
    if (after <= before) {
      return local;
    }
    int later = offsetAt(after);
    while (after - before > 1) {
      long middle = before + (after - before) / 2;
      if (offsetAt(middle) == later) {
        after = middle;
      } else {
        before = middle;
      }
    }
    return LocalDateTime.ofEpochSecond(after + later, 0, ZoneOffset.UTC).minusNanos(1);
  }

  /** Adds months and days to the local time, and the rest of the interval to the instant. */
  public LocalDateTime plus(LocalDateTime instant, Interval interval) {
    LocalDateTime sum = instant;
    if (interval.months() != 0) {
      sum = toInstant(toLocal(sum).plusMonths(interval.months()));
    }
    if (interval.days() != 0) {
      sum = toInstant(toLocal(sum).plusDays(interval.days()));
    }
    return sum.plus(interval.micros(), ChronoUnit.MICROS);
  }

  /** Reads a date or timestamp as an instant. Without an offset, it is a local time. */
  public LocalDateTime read(String text) throws InvalidValueException {
    LocalDateTime moment = Timestamps.parse(text);
    return Timestamps.namesOffset(text) ? moment : toInstant(moment);
  }

  /**
   * Prepares a value for its conversion to a type. A text for a TIMESTAMPTZ becomes its time in
   * UTC, and one for a TIMESTAMP or DATE loses its offset. So do the elements of arrays, and the
   * bounds of a TSTZRANGE. All else stays, also an invalid text, which the conversion will report.
   */
  public Object prepare(Object value, ColumnType type) throws InvalidValueException {
    if (!(value instanceof String text)) {
      return value;
    } else if (type.custom() == RangeType.TSTZRANGE) {
      return RangeText.parse(text).respelled(bound -> Timestamps.text(read(bound))).toString();
    } else if (type.custom() instanceof ArrayType array
        && (array.element().kind() == ColumnType.Kind.TIMESTAMP
            || array.element().custom() == RangeType.TSTZRANGE)
        && text.startsWith("{")) {
      List<String> elements = new ArrayList<>();
      for (String element : ArrayText.parse(text)) {
        elements.add((String) prepare(element, array.element()));
      }
      return ArrayText.format(elements);
    } else if (type.variant() == ColumnType.Variant.WITH_ZONE) {
      return Timestamps.hasDate(text) ? Timestamps.text(read(text)) : text;
    }
    boolean hasDate =
        type.kind() == ColumnType.Kind.TIMESTAMP || type.kind() == ColumnType.Kind.DATE;
    return hasDate ? Timestamps.withoutOffset(text) : text;
  }

  /**
   * Returns PostgreSQL's text for a local time with its offset: {@code 2026-01-31 10:00:00.5+01}.
   */
  public static String text(LocalDateTime local, int offset, boolean showsZeroMinutes)
      throws InvalidValueException {
    String text = Timestamps.text(local);
    int end = text.length();
    while (local.getNano() != 0 && text.charAt(end - 1) == '0') {
      end--;
    }
    return text.substring(0, end) + offsetText(offset, showsZeroMinutes);
  }

  /** Returns an offset as {@code +01}, {@code +05:30} or {@code +00:53:28}. */
  public static String offsetText(int offset, boolean showsZeroMinutes) {
    int seconds = Math.abs(offset);
    return (offset < 0 ? "-" : "+")
        + twoDigits(seconds / 3600)
        + (seconds % 3600 != 0 || showsZeroMinutes ? ":" + twoDigits(seconds / 60 % 60) : "")
        + (seconds % 60 != 0 ? ":" + twoDigits(seconds % 60) : "");
  }

  private static String twoDigits(int number) {
    return (number < 10 ? "0" : "") + number;
  }
}
