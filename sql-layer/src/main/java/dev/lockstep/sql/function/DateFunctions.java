package dev.lockstep.sql.function;

import static dev.lockstep.sql.function.ResultType.ANY;
import static dev.lockstep.sql.function.ResultType.BIGINT;
import static dev.lockstep.sql.function.ResultType.COUNT;
import static dev.lockstep.sql.function.ResultType.DATE;
import static dev.lockstep.sql.function.ResultType.INTEGER;
import static dev.lockstep.sql.function.ResultType.NUMERIC;
import static dev.lockstep.sql.function.ResultType.REAL;
import static dev.lockstep.sql.function.ResultType.TEXT;
import static dev.lockstep.sql.function.ResultType.TIME;
import static dev.lockstep.sql.function.ResultType.TIMESTAMP;
import static dev.lockstep.sql.function.SqlFunction.scalar;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.SqlFunction.Volatility;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlTokens;
import java.util.List;

/** The functions of dates and times. */
final class DateFunctions {
  private static final String TIMESTAMP_TEXT = clockText("%Y-%m-%d %H:%M:%f", 20);

  static final List<SqlFunction> ALL =
      List.of(
          scalar(
                  "age(a[, b])",
                  ResultType.INTERVAL,
                  "a minus b, or today minus a, in years, months and days",
                  "extract(YEAR FROM age(seen, due))")
              .inJavaOf(TIMESTAMP, TIMESTAMP)
              .definedAs("lockstep_age(CURRENT_DATE, ?1)", "lockstep_age(?1, ?2)"),
          scalar("current_date()", DATE, "Today in UTC", "due < CURRENT_DATE")
              .template("CURRENT_DATE")
              .with(Volatility.STABLE),
          scalar(
                  "current_time localtime([digits])",
                  TIME,
                  "The time of `now()`; with digits, as a text",
                  "CURRENT_TIME(0) IS NULL")
              .template("CURRENT_TIME", clockText("%H:%M:%f", 9))
              .with(Volatility.STABLE),
          scalar(
                  "date([value, ...])",
                  DATE,
                  "The date, after SQLite's modifiers",
                  "date(seen)",
                  "date(due, '+1 day')")
              .with(Rule.DATE),
          scalar(
                  "date_part(field, value)",
                  REAL,
                  "Like `extract`",
                  "date_part('month', due)",
                  "date_part('second', seen)")
              .prefixed()
              .with(Rule.DATE_PART)
              .partlyPortable(),
          scalar(
                  "date_trunc(unit, value)",
                  TIMESTAMP,
                  "The start of the year, week, hour or other unit",
                  "date_trunc('week', seen)")
              .prefixed()
              .with(Rule.DATE_TRUNC)
              .nodesOnly(),
          scalar(
                  "datetime([value, ...])",
                  TIMESTAMP,
                  "The timestamp, after SQLite's modifiers",
                  "datetime(seen, '+1 hour')")
              .with(Rule.WHOLE_SECONDS),
          field("dayofmonth", "The day, from 1 to 31", "strftime('%d', ?1)"),
          scalar(
                  "extract(field, value)",
                  NUMERIC,
                  "A field such as `YEAR`, `DOW` or `EPOCH`",
                  "extract(YEAR FROM due)",
                  "extract(DOW FROM due)",
                  "extract(EPOCH FROM seen)")
              .prefixed()
              .expandedBy(DateFunctions::extract)
              .with(Rule.EXTRACT)
              .partlyPortable(),
          field("hour", "The hour, from 0 to 23", "strftime('%H', ?1)"),
          scalar("julianday([value, ...])", REAL, "The Julian day", "julianday(due)"),
          scalar(
                  "localtimestamp([digits])",
                  TIMESTAMP,
                  "`now()` without a time zone",
                  "seen < LOCALTIMESTAMP(3)")
              .template("CURRENT_TIMESTAMP", TIMESTAMP_TEXT)
              .expandedBy(call -> clock(call, "TIMESTAMP"))
              .with(Volatility.STABLE)
              .partlyPortable(),
          scalar(
                  "make_date(year, month, day)",
                  DATE,
                  "The date with these fields",
                  "make_date(2026, 1, id)")
              .inJavaOf(INTEGER, INTEGER, INTEGER),
          scalar(
                  "make_interval([years, months, weeks, days, hours, mins, secs])",
                  ResultType.INTERVAL,
                  "The sum of these units",
                  "seen + make_interval(days => qty)")
              .expandedBy(IntervalConstructor::expand)
              .nodesOnly(),
          scalar(
                  "make_time(hour, minute, second)",
                  TIME,
                  "The time with these fields",
                  "due + make_time(id, 30, 0)")
              .inJavaOf(INTEGER, INTEGER, REAL),
          scalar(
                  "make_timestamp(year, month, day, hour, minute, second)",
                  TIMESTAMP,
                  "The timestamp with these fields",
                  "make_timestamp(2026, 1, id, 12, 0, 0.5)")
              .inJavaOf(INTEGER, INTEGER, INTEGER, INTEGER, INTEGER, REAL),
          field("minute", "The minute, from 0 to 59", "strftime('%M', ?1)"),
          field("month", "The month, from 1 to 12", "strftime('%m', ?1)"),
          scalar(
                  "now current_timestamp([digits])",
                  TIMESTAMP,
                  "The start of the transaction, in UTC",
                  "seen < now()",
                  "seen < CURRENT_TIMESTAMP(0)")
              .template("CURRENT_TIMESTAMP", TIMESTAMP_TEXT)
              .expandedBy(call -> clock(call, "TIMESTAMPTZ"))
              .with(Volatility.STABLE)
              .partlyPortable(),
          field("quarter", "The quarter, from 1 to 4", "(strftime('%m', ?1) + 2) / 3"),
          scalar("second(value)", REAL, "The second, with milliseconds", "second(seen)")
              .verbatim("strftime('%f', ?1)"),
          scalar(
              "strftime([pattern, ...])",
              TEXT,
              "Formats a date or time",
              "strftime('%d.%m.%Y', due)"),
          scalar("time([value, ...])", TIME, "The time, after SQLite's modifiers", "time(seen)")
              .with(Rule.WHOLE_SECONDS),
          scalar("timediff(a, b)", ANY, "a minus b, as a modifier", "timediff(seen, due)"),
          scalar(
                  "timestampadd(unit, n, value)",
                  TEXT,
                  "Adds n units, to the millisecond",
                  "timestampadd(MONTH, 1, due)",
                  "timestampadd(HOUR, qty, seen)")
              .expandedBy(DateUnits::add),
          scalar(
                  "timestampdiff(unit, a, b)",
                  BIGINT,
                  "The whole units from a to b",
                  "timestampdiff(DAY, due, seen)",
                  "timestampdiff(YEAR, due, seen)")
              .expandedBy(DateUnits::difference),
          scalar(
                  "timezone(zone, value)",
                  TIMESTAMP,
                  "`value AT TIME ZONE zone`",
                  "timezone('Asia/Tokyo', seen AT TIME ZONE 'UTC')")
              .definedAs("lockstep_operator('AT TIME ZONE', ?2, ?1)")
              .partlyPortable(),
          scalar(
                  "transaction_timestamp statement_timestamp clock_timestamp()",
                  TIMESTAMP,
                  "All three are `now()`",
                  "seen < transaction_timestamp()")
              .definedAs("CURRENT_TIMESTAMP")
              .with(Volatility.STABLE),
          scalar("unixepoch([value, ...])", COUNT, "The seconds since 1970", "unixepoch(seen)")
              .with(Rule.WHOLE_SECONDS),
          scalar("utc_timestamp(digits)", TEXT, "`now()` as a text", "utc_timestamp(3) IS NULL")
              .template(TIMESTAMP_TEXT)
              .with(Volatility.STABLE),
          field("week", "The ISO week, from 1 to 53", "strftime('%V', ?1)"),
          field("year", "The year", "strftime('%Y', ?1)"));

  private DateFunctions() {}

  /**
   * Returns an entry such as that of {@code year(x)}, which SQLite's mode translates as EXTRACT.
   */
  private static SqlFunction field(String name, String description, String template) {
    return scalar(name + "(value)", INTEGER, description, name + "(seen)").verbatim(template);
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

  private static String clock(Call call, String type) throws StatementException {
    return call.size() == 1 && call.isUnsignedNumber(0)
        ? "CAST(CURRENT_TIMESTAMP AS " + type + call.renamed("").strip() + ")"
        : call.fill(call.template());
  }

  /** Keeps the field's letter case and the blanks, which the label of a result column shows. */
  private static String extract(Call call) throws StatementException {
    call.requireSeparators("FROM");
    Span field = call.node().operand(0).span();
    String written = call.text().original(field);
    return "lockstep_extract("
        + Coercion.literal(SqlTokens.of(written).get(0).unquoted(written))
        + ","
        + call.afterToken(field.end(), 1);
  }
}
