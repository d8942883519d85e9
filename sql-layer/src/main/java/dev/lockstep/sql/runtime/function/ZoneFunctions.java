package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.compute.DateFields;
import dev.lockstep.sql.runtime.compute.FunctionFamily;
import dev.lockstep.sql.runtime.compute.ParseCache;
import dev.lockstep.sql.runtime.compute.StandardFunctions;
import dev.lockstep.sql.runtime.compute.ZoneHistory;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.format.TextFamily;
import dev.lockstep.sql.runtime.value.ArrayText;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.Interval;
import dev.lockstep.sql.runtime.value.IntervalText;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.runtime.value.RangeText;
import dev.lockstep.sql.runtime.value.RangeType;
import dev.lockstep.sql.runtime.value.SessionZone;
import dev.lockstep.sql.runtime.value.Timestamps;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * The functions that read the session's time zone. Like the date functions, they are declared
 * deterministic so that SQLite computes a constant once, and {@code DateRules} keeps them out of
 * indexes, checks and generated columns.
 */
public final class ZoneFunctions {

  /** Computes a result from arguments that are not NULL. */
  private interface Body {
    Object apply(SessionZone zone, Object[] arguments) throws InvalidValueException;
  }

  private record Entry(String name, int argumentCount, int format, Body body) {
    Entry(String name, int argumentCount, Body body) {
      this(name, argumentCount, FirstFormat.SESSION_ZONES, body);
    }
  }

  private static final ColumnType INSTANT = ColumnType.of("TIMESTAMPTZ");
  private static final ColumnType INSTANTS = ColumnType.of(ArrayType.of(INSTANT));

  private static final ColumnType RANGE = ColumnType.of(RangeType.TSTZRANGE);
  private static final ColumnType RANGES = ColumnType.of(ArrayType.of(RANGE));

  private static final List<Entry> ALL =
      List.of(
          new Entry("lockstep_in_utc", 0, (zone, a) -> zone.isUtc() ? 1L : 0L),
          new Entry("lockstep_instant", 1, (zone, a) -> zone.prepare(a[0], INSTANT)),
          new Entry("lockstep_instants", 1, (zone, a) -> zone.prepare(a[0], INSTANTS)),
          new Entry(
              "lockstep_instant_range",
              1,
              FirstFormat.RANGES,
              (zone, a) -> zone.prepare(a[0], RANGE)),
          new Entry(
              "lockstep_instant_ranges",
              1,
              FirstFormat.RANGES,
              (zone, a) -> zone.prepare(a[0], RANGES)),
          new Entry("lockstep_local_range", 1, FirstFormat.RANGES, ZoneFunctions::localRange),
          new Entry("lockstep_local", 1, ZoneFunctions::local),
          new Entry(
              "lockstep_local_comparand",
              1,
              (zone, a) -> Timestamps.text(zone.toComparand(moment(a[0])))),
          new Entry("lockstep_local_date_comparand", 1, ZoneFunctions::dateComparand),
          new Entry("lockstep_local_offset", 1, (zone, a) -> (long) zone.offsetAt(moment(a[0]))),
          new Entry("lockstep_local_text", 1, (zone, a) -> withOffset(zone, a[0], false)),
          new Entry("lockstep_local_json", 1, (zone, a) -> json(zone, a[0])),
          new Entry("lockstep_local_texts", 1, FirstFormat.ZONED_ARRAYS, ZoneFunctions::localTexts),
          new Entry("lockstep_local_jsons", 1, FirstFormat.ZONED_ARRAYS, ZoneFunctions::localJsons),
          new Entry("lockstep_local_plus", 3, ZoneFunctions::plus),
          new Entry("lockstep_local_trunc", 2, ZoneFunctions::truncated),
          new Entry(
              "lockstep_local_to_char",
              2,
              (zone, a) -> TextFamily.toChar(moment(a[0]), text(a[1]), zone)),
          new Entry(
              "lockstep_local_to_timestamp",
              2,
              (zone, a) -> TextFamily.toTimestamp(text(a[0]), text(a[1]), zone)));

  /** The first format of each function, by its name. */
  static final Map<String, Integer> FORMATS =
      ALL.stream().collect(Collectors.toUnmodifiableMap(Entry::name, Entry::format));

  public static final Set<String> NAMES = FORMATS.keySet();

  /**
   * Takes the name of one of these functions, its arguments, and the offsets of a zone. The result
   * depends on no session, so a CHECK can call it.
   */
  public static final String IN_ZONE = "lockstep_in_zone";

  static final FunctionFamily FIXED =
      new FunctionFamily()
          .since(FirstFormat.ZONED_CHECKS)
          .strict(IN_ZONE, FunctionFamily.VARIADIC, ZoneFunctions::inFixedZone);

  /** The units of {@code date_trunc} whose start may have another offset than the instant. */
  private static final Set<String> CALENDAR_UNITS =
      Set.of("millennium", "century", "decade", "year", "quarter", "month", "week", "day");

  private static final ParseCache<String, Interval> INTERVALS =
      new ParseCache<>(IntervalText::parse);

  private ZoneFunctions() {}

  /** Registers the functions whose first format passes a test. */
  public static void register(Connection connection, StatementContext context, IntPredicate formats)
      throws SQLException {
    for (Entry entry : ALL.stream().filter(each -> formats.test(each.format())).toList()) {
      ScalarFunction.register(
          connection,
          entry.name(),
          entry.argumentCount(),
          StandardFunctions.nullOnNull(
              arguments -> apply(entry, new SessionZone(context.zone()), arguments)));
    }
  }

  private static Object inFixedZone(Object[] a) throws InvalidValueException {
    for (Entry entry : ALL) {
      if (a.length == entry.argumentCount() + 2 && entry.name().equals(a[0])) {
        return apply(
            entry,
            ZoneHistory.asSessionZone(text(a[a.length - 1])),
            Arrays.copyOfRange(a, 1, a.length - 1));
      }
    }
    throw FunctionFamily.invalid("there is no such function of time zones");
  }

  private static Object apply(Entry entry, SessionZone zone, Object[] arguments)
      throws InvalidValueException {
    try {
      return entry.body().apply(zone, arguments);
    } catch (DateTimeException | ArithmeticException e) {
      throw new InvalidValueException(
          InvalidValueException.DATETIME_OVERFLOW, "the date or time is out of range");
    } catch (IllegalStateException unknownZone) {
      throw new InvalidValueException(SqlState.NOT_SUPPORTED.code(), unknownZone.getMessage());
    }
  }

  private static String text(Object value) throws InvalidValueException {
    return FunctionFamily.text(value);
  }

  private static LocalDateTime moment(Object value) throws InvalidValueException {
    return Timestamps.parse(text(value));
  }

  private static Object local(SessionZone zone, Object[] a) throws InvalidValueException {
    return zone.isUtc() ? a[0] : Timestamps.text(zone.toLocal(moment(a[0])));
  }

  private static String localRange(SessionZone zone, Object[] a) throws InvalidValueException {
    return RangeText.parse(a[0]).respelled(bound -> withOffset(zone, bound, false)).toString();
  }

  /** Turns an array of instants into one of texts. */
  private static String localTexts(SessionZone zone, Object[] a) throws InvalidValueException {
    List<String> texts = new ArrayList<>();
    for (String instant : ArrayText.parse(a[0])) {
      texts.add(instant == null ? null : withOffset(zone, instant, false));
    }
    return ArrayText.format(texts);
  }

  /** Turns an array of instants into JSON. */
  private static String localJsons(SessionZone zone, Object[] a) throws InvalidValueException {
    StringJoiner array = new StringJoiner(",", "[", "]");
    for (String instant : ArrayText.parse(a[0])) {
      array.add(instant == null ? "null" : json(zone, instant));
    }
    return array.toString();
  }

  private static String json(SessionZone zone, Object instant) throws InvalidValueException {
    return Json.quoted(withOffset(zone, instant, true).replace(' ', 'T'));
  }

  /** Returns a date for the start of a day, and otherwise a text that sorts between two dates. */
  private static String dateComparand(SessionZone zone, Object[] a) throws InvalidValueException {
    LocalDateTime instant = moment(a[0]);
    LocalDateTime local = zone.toComparand(instant);
    return zone.toInstant(local.toLocalDate().atStartOfDay()).equals(instant)
        ? Timestamps.text(local.toLocalDate())
        : Timestamps.text(local);
  }

  private static String withOffset(SessionZone zone, Object value, boolean showsZeroMinutes)
      throws InvalidValueException {
    LocalDateTime instant = moment(value);
    return SessionZone.text(zone.toLocal(instant), zone.offsetAt(instant), showsZeroMinutes);
  }

  /** Takes an instant, the operator + or -, and an interval. */
  private static String plus(SessionZone zone, Object[] a) throws InvalidValueException {
    Interval interval = INTERVALS.get(text(a[2]));
    return Timestamps.text(
        zone.plus(moment(a[0]), text(a[1]).equals("-") ? interval.negated() : interval));
  }

  private static String truncated(SessionZone zone, Object[] a) throws InvalidValueException {
    String unit = SqlNames.lower(text(a[0]));
    LocalDateTime instant = moment(a[1]);
    LocalDateTime start = DateFields.truncate(unit, zone.toLocal(instant));
    return Timestamps.text(
        CALENDAR_UNITS.contains(unit)
            ? zone.toInstant(start)
            : start.minusSeconds(zone.offsetAt(instant)));
  }
}
