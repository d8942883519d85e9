package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.ANY;
import static dev.lockstep.sql.type.function.ParameterType.INTEGER;
import static dev.lockstep.sql.type.function.ParameterType.REAL;
import static dev.lockstep.sql.type.function.ParameterType.TEXT;
import static dev.lockstep.sql.type.function.ParameterType.TIMESTAMP;
import static dev.lockstep.sql.type.function.SqlFunction.internal;
import static dev.lockstep.sql.type.function.SqlFunction.scalar;

import dev.lockstep.sql.lower.value.IntervalValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RuntimeCheck;
import dev.lockstep.sql.lower.value.Zones;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.IntervalTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.SqlType.Trait;
import dev.lockstep.sql.type.Typed;
import dev.lockstep.sql.type.function.SqlFunction.Volatility;
import java.util.ArrayList;
import java.util.List;

/** The functions of dates and times. */
final class DateFunctions {
  private static final String TIMESTAMP_TEXT = clockText("%Y-%m-%d %H:%M:%f", 20);

  /** SQLite's functions also read a date from a text or a number. */
  static final ParameterType MOMENT = TIMESTAMP.unchecked();

  static final List<SqlFunction> ALL =
      List.of(
          scalar(
                  "age(a[, b])",
                  "a minus b, or today minus a, in years, months and days",
                  "age(seen, due)",
                  "extract(YEAR FROM age(seen, due))")
              .with(takes(TIMESTAMP).definedAs("lockstep_age(CURRENT_DATE, ?1)"))
              .with(
                  takes(TIMESTAMP, TIMESTAMP)
                      .returns(IntervalTypes.INTERVAL)
                      .loweredBy(DateFunctions::age))
              .prefixed()
              .nodesOnly(),
          scalar("current_date()", "Today", "due < CURRENT_DATE")
              .template("CURRENT_DATE")
              .with(takes().definedBy(Application::template))
              .with(Volatility.STABLE)
              .partlyPortable(),
          scalar(
                  "current_time localtime([digits])",
                  "The time of `now()`; with digits, as a text",
                  "CURRENT_TIME(0) IS NULL")
              .template("CURRENT_TIME", clockText("%H:%M:%f", 9))
              .with(takes(INTEGER.unchecked()).optional(1).definedBy(Application::template))
              .with(Volatility.STABLE),
          scalar(
                  "date([value, ...])",
                  "The date, after SQLite's modifiers",
                  "date(seen)",
                  "date(due, '+1 day')")
              .with(
                  takes(MOMENT).returns(SqlType.DATE).inLocalTime().loweredBy(DateFunctions::date),
                  withModifiers().when(call -> call.size() != 1).returns(SqlType.DATE)),
          scalar(
                  "date_bin(stride, value, origin)",
                  "The start of the value's bucket. The stride is a literal interval without"
                      + " months",
                  "date_bin('15 minutes', seen, '2026-01-01')")
              .unreserved()
              .nodesOnly()
              .with(takes(ParameterType.EVERYTHING, MOMENT, MOMENT).definedBy(DateBuckets::bin)),
          scalar(
                  "date_part(field, value)",
                  "Like `extract`",
                  "date_part('month', due)",
                  "date_part('second', seen)")
              .prefixed()
              .with(
                  takes(TEXT.unchecked(), ANY)
                      .returns(DateFields::realType)
                      .loweredBy(DateFields::real))
              .partlyPortable(),
          scalar(
                  "date_trunc(unit, value [, zone])",
                  "The start of the year, week, hour or other unit",
                  "date_trunc('week', seen)",
                  "date_trunc('day', seen, 'Europe/Berlin')")
              .prefixed()
              .with(
                  takes(TEXT.unchecked(), MOMENT)
                      .returns(DateFunctions::truncatedType)
                      .loweredBy(DateFunctions::truncate),
                  takes(TEXT.unchecked(), MOMENT, TEXT.unchecked())
                      .definedBy(DateBuckets::truncatedInZone))
              .nodesOnly(),
          scalar(
                  "datetime([value, ...])",
                  "The timestamp, after SQLite's modifiers",
                  "datetime(seen, '+1 hour')")
              .with(withModifiers().returns(DateFunctions::datetimeType)),
          field("dayofmonth", "The day, from 1 to 31", "strftime('%d', ?1)"),
          scalar(
                  "extract(field, value)",
                  "A field such as `YEAR`, `DOW` or `EPOCH`",
                  "extract(YEAR FROM due)",
                  "extract(DOW FROM due)",
                  "extract(EPOCH FROM seen)")
              .prefixed()
              .with(
                  takes(TEXT.unchecked(), ANY)
                      .returns(DateFields::decimalType)
                      .loweredBy(DateFields::decimal))
              .partlyPortable(),
          field("hour", "The hour, from 0 to 23", "strftime('%H', ?1)"),
          scalar("julianday([value, ...])", "The Julian day", "julianday(due)")
              .with(withModifiers().returns(SqlType.REAL)),
          justify("days", "Turns each 30 days of an interval into a month", "35 days"),
          justify("hours", "Turns each 24 hours of an interval into a day", "27 hours"),
          justify("interval", "Does both, and gives all parts one sign", "1 mon -1 hour"),
          scalar(
                  "localtimestamp([digits])",
                  "`now()` without a time zone",
                  "seen < LOCALTIMESTAMP(3)")
              .template("CURRENT_TIMESTAMP", TIMESTAMP_TEXT)
              .with(clock("TIMESTAMP"))
              .with(Volatility.STABLE)
              .partlyPortable(),
          scalar(
                  "make_date(year, month, day)",
                  "The date with these fields",
                  "make_date(2026, 1, id)")
              .inJava(takes(INTEGER, INTEGER, INTEGER).returns(SqlType.DATE)),
          scalar(
                  "make_interval([years, months, weeks, days, hours, mins, secs])",
                  "The sum of these units",
                  "seen + make_interval(days => qty)")
              .with(takes(ANY).optional(1).variadic().definedBy(IntervalConstructor::define))
              .nodesOnly(),
          scalar(
                  "make_time(hour, minute, second)",
                  "The time with these fields",
                  "due + make_time(id, 30, 0)")
              .inJava(takes(INTEGER, INTEGER, REAL).returns(SqlType.TIME)),
          scalar(
                  "make_timestamp(year, month, day, hour, minute, second)",
                  "The timestamp with these fields",
                  "make_timestamp(2026, 1, id, 12, 0, 0.5)")
              .inJava(
                  takes(INTEGER, INTEGER, INTEGER, INTEGER, INTEGER, REAL)
                      .returns(SqlType.TIMESTAMP)),
          field("minute", "The minute, from 0 to 59", "strftime('%M', ?1)"),
          field("month", "The month, from 1 to 12", "strftime('%m', ?1)"),
          scalar(
                  "now current_timestamp([digits])",
                  "The start of the transaction",
                  "seen < now()",
                  "seen < CURRENT_TIMESTAMP(0)")
              .template("CURRENT_TIMESTAMP", TIMESTAMP_TEXT)
              .with(clock("TIMESTAMPTZ"))
              .with(Volatility.STABLE)
              .partlyPortable(),
          field("quarter", "The quarter, from 1 to 4", "(strftime('%m', ?1) + 2) / 3"),
          scalar("second(value)", "The second, with milliseconds", "second(seen)")
              .with(
                  takes(MOMENT)
                      .returns(SqlType.REAL)
                      .loweredBy(call -> call.verbatim("strftime('%f', ?1)"))),
          scalar("strftime([pattern, ...])", "Formats a date or time", "strftime('%d.%m.%Y', due)")
              .with(withModifiers().returns(SqlType.TEXT)),
          scalar("time([value, ...])", "The time, after SQLite's modifiers", "time(seen)")
              .with(withModifiers().returns(call -> inSeconds(call, SqlType.TIME))),
          scalar("timediff(a, b)", "a minus b, as a modifier", "timediff(seen, due)")
              .with(takes(MOMENT, MOMENT)),
          scalar(
                  "timestampadd(unit, n, value)",
                  "Adds n units, to the millisecond",
                  "timestampadd(MONTH, 1, due)",
                  "timestampadd(HOUR, qty, seen)")
              .with(
                  takes(ANY, INTEGER.unchecked(), MOMENT)
                      .returns(SqlType.TEXT)
                      .inLocalTime()
                      .loweredBy(DateUnits::add)),
          scalar(
                  "timestampdiff(unit, a, b)",
                  "The whole units from a to b",
                  "timestampdiff(DAY, due, seen)",
                  "timestampdiff(YEAR, due, seen)")
              .with(
                  takes(ANY, MOMENT, MOMENT)
                      .returns(SqlType.BIGINT)
                      .inLocalTime()
                      .loweredBy(DateUnits::difference)),
          scalar(
                  "timezone(zone, value)",
                  "`value AT TIME ZONE zone`",
                  "timezone('Asia/Tokyo', seen AT TIME ZONE 'UTC')")
              .with(
                  takes(ANY, ANY)
                      .returns(call -> TimeZones.type(call.argument(1)))
                      .loweredBy(call -> TimeZones.lower(call, call.argument(1), call.argument(0))))
              .partlyPortable(),
          scalar(
                  "transaction_timestamp statement_timestamp clock_timestamp()",
                  "All three are `now()`",
                  "seen < transaction_timestamp()")
              .with(takes().definedAs("CURRENT_TIMESTAMP"))
              .with(Volatility.STABLE)
              .partlyPortable(),
          scalar("unixepoch([value, ...])", "The seconds since 1970", "unixepoch(seen)")
              .with(withModifiers().returns(DateFunctions::epochType)),
          scalar("utc_timestamp(digits)", "`now()` as a text", "utc_timestamp(3) IS NULL")
              .template(TIMESTAMP_TEXT)
              .with(takes(INTEGER.unchecked()).definedBy(Application::template))
              .with(Volatility.STABLE),
          field("week", "The ISO week, from 1 to 53", "strftime('%V', ?1)"),
          field("year", "The year", "strftime('%Y', ?1)"));

  /** The functions that only definitions call. */
  static final List<SqlFunction> UNLISTED =
      List.of(
          internal("lockstep_interval(s)")
              .with(takes(ANY).returns(Intervals::typeOfCast).loweredBy(Intervals::cast)),
          internal("lockstep_series_start([value, ...])").with(Series.argument(Series.START)),
          internal("lockstep_series_stop([value, ...])").with(Series.argument(Series.STOP)),
          internal("lockstep_series_step([value, ...])").with(Series.argument(Series.STEP)),
          internal("lockstep_series_rises(first, second)")
              .with(takes(ANY, ANY).returns(SqlType.BOOLEAN).loweredBy(Series::rises)));

  private DateFunctions() {}

  /**
   * Returns an entry such as that of {@code year(x)}, which SQLite's mode translates as EXTRACT.
   */
  private static SqlFunction field(String name, String description, String template) {
    return scalar(name + "(value)", description, name + "(seen)")
        .with(
            takes(MOMENT)
                .returns(SqlType.INTEGER)
                .inLocalTime()
                .loweredBy(call -> call.verbatim(template)));
  }

  private static SqlFunction justify(String part, String description, String example) {
    String name = "justify_" + part;
    return scalar(name + "(interval)", description, name + "(INTERVAL '" + example + "')")
        .unreserved()
        .prefixed()
        .nodesOnly()
        .with(IntervalOperators.inJava());
  }

  private static Operand age(Call call) throws StatementException {
    List<String> moments = new ArrayList<>();
    for (Operand value : call.arguments()) {
      moments.add(
          call.zones().apply() && value.adapts()
              ? call.conversions().convert(value, ColumnType.TIMESTAMP, Use.CAST, null)
              : call.converted(call.zones().toWallClock(value), SqlType.TIMESTAMP));
    }
    String sql = "lockstep_age(" + String.join(", ", moments) + ")";
    return IntervalValues.ofReleased(Operand.of(sql, Intervals.AGE).marked());
  }

  /**
   * Returns a template that formats the current time with {@code ?1} decimal places, at most three.
   *
   * @param point the length of the formatted time up to and including the decimal point
   */
  private static String clockText(String format, int point) {
    return "substr(strftime('%s', 'now'), 1, CASE WHEN ?1 > 0 THEN %s + ?1 ELSE %s END)"
        .formatted(format, point, point - 1);
  }

  /** Returns the overload of a clock, whose digits round it if they are a constant. */
  private static Overload clock(String type) {
    return takes(INTEGER.unchecked())
        .optional(1)
        .definedBy(call ->
            call.size() == 1
                    && call.operand(0).form() == Form.NUMBER
                    && !call.operand(0).name().startsWith("-")
                ? "CAST(CURRENT_TIMESTAMP AS " + type + "(" + call.operand(0).name() + "))"
                : call.template());
  }

  /** Begins the overload of one of SQLite's functions, which take any number of modifiers. */
  private static Overload withModifiers() {
    return takes(TEXT.unchecked()).optional(1).variadic();
  }

  /** A fraction may be ".000", unlike that of any stored TIME or TIMESTAMP. */
  private static SqlType inSeconds(Application call, SqlType type) {
    return call.has(DateFunctions::asksForFraction) ? SqlType.TEXT : type.withScale(0);
  }

  /** SQLite's function computes in UTC, so it makes an instant of an instant. */
  private static SqlType datetimeType(Application call) {
    boolean isInstant =
        call.site().hasSessionZone()
            && (call.size() == 0
                || call.type(0).hasZone()
                || call.has(each -> isWord(each, "now|utc|unixepoch")))
            && !call.has(each -> isWord(each, "localtime"));
    return inSeconds(call, isInstant ? SqlType.TIMESTAMPTZ : SqlType.TIMESTAMP);
  }

  private static boolean isWord(Typed value, String words) {
    return value.literal() instanceof String text && SqlNames.lower(text).matches(words);
  }

  private static SqlType epochType(Application call) {
    return call.size() > 1 || call.has(DateFunctions::asksForFraction)
        ? SqlType.DYNAMIC
        : SqlType.COUNT;
  }

  private static boolean asksForFraction(Typed modifier) {
    return modifier.literal() instanceof String text && SqlNames.lower(text).startsWith("subsec");
  }

  private static SqlType truncatedType(Application call) {
    return SqlType.TIMESTAMP.with(
        Trait.ZONED, call.type(1).hasZone() || call.type(1).is(Kind.DATE));
  }

  private static Operand truncate(Call call) throws StatementException {
    Zones zones = call.zones();
    // A call of the Java function is part of a stored definition, and keeps its meaning.
    if (!zones.apply() || call.name().equals(call.javaName())) {
      return truncate(call, call.argument(1));
    } else if (call.type().hasZone()) {
      Operand moment = call.argument(1);
      String usual = zones.call("lockstep_local_trunc", call.sql(0), zones.toInstant(moment).sql());
      String inUtc = zones.maySkip(moment) ? DateText.truncated(call, moment) : null;
      return call.marked(zones.unlessUtc(moment, inUtc, usual));
    }
    return truncate(call, zones.toWallClock(call.argument(1)));
  }

  private static Operand truncate(Call call, Operand moment) throws StatementException {
    String text = DateText.truncated(call, moment);
    return text == null
        ? call.renamed(call.javaName(), List.of(call.argument(0), moment))
        : call.result(text);
  }

  /**
   * Lowers {@code date(value)}. SQLite's function gives NULL or another day for an invalid text.
   */
  private static Operand date(Call call) throws StatementException {
    Operand value = call.argument(0);
    if (value.is(Form.PARAMETER)) {
      return call.marked(call.conversions().convert(value, ColumnType.DATE, Use.CAST, null));
    }
    call.conversions().useAsDate(value);
    Operand local = call.zones().toWallClock(value);
    String day = DateText.day(call, local);
    Operand date = day == null ? call.keep(List.of(local)) : call.result(day);
    if (!value.is(Kind.TEXT)
        || (value.literal() instanceof String text && SqlNames.same("now", text))) {
      return date;
    } else if (!date.isRepeatable()) {
      return call.callOf("lockstep_cast", value.sql(), "'DATE'");
    }
    InvalidValueException error =
        new InvalidValueException(
            InvalidValueException.DATETIME_FORMAT,
            "the argument of date() is no valid date in UTC; cast it to DATE or TIMESTAMPTZ");
    String violation = date.sql() + " IS NOT substr(" + value.sql() + ", 1, 10)";
    return call.marked(RuntimeCheck.around(date.sql(), violation, error));
  }
}
