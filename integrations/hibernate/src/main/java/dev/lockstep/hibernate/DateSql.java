package dev.lockstep.hibernate;

import jakarta.persistence.TemporalType;
import org.hibernate.query.sqm.CastType;

/**
 * Translates HQL's date functions to SQLite. Dates and times are stored as text: {@code
 * 2026-07-31}, {@code 12:34:56.789}, or both with a space between; a zero fraction is omitted.
 * SQLite's functions round to milliseconds, so they are given whole seconds and the fraction is
 * appended afterwards.
 *
 * <p>In the patterns {@code ?1} and so on are the function's arguments.
 */
final class DateSql {
  /**
   * A month length greater than that of any real month. As in {@link java.time.LocalDate#until},
   * dates are encoded as {@code month * 32 + day}, so that their difference divided by 32 is the
   * number of whole months.
   */
  private static final int DAYS_OF_A_MONTH = 32;

  private static final int SECONDS_OF_A_DAY = 86_400;

  private DateSql() {}

  /** Returns SQL that cuts the fractional seconds off a timestamp. */
  private static String whole(String value) {
    return "substr(" + value + ",1,19)";
  }

  /** Returns the one-based position of the decimal point in the stored text of a type. */
  private static int point(TemporalType type) {
    return type == TemporalType.TIME ? 9 : 20;
  }

  /** Returns SQL that extracts a {@code strftime} field as an integer. */
  private static String field(String format, String value) {
    return "cast(strftime('" + format + "'," + whole(value) + ") as integer)";
  }

  /** Converts Hibernate's rendering of a date or time to a string literal in the stored format. */
  static String literal(String written) {
    String text = written.substring(written.indexOf('\'') + 1, written.lastIndexOf('\''));
    while (text.indexOf('.') > 0 && text.endsWith("000")) {
      text = text.substring(0, text.length() - 3);
    }
    return "'" + (text.endsWith(".") ? text.substring(0, text.length() - 1) : text) + "'";
  }

  /**
   * Translates {@code extract(unit from value)}. Returns null for an unsupported unit.
   *
   * @param unit the name of a TemporalUnit constant; a string because the enum moved in Hibernate 7
   */
  static String extract(String unit) {
    String value = "?2";
    return switch (unit) {
      case "YEAR" -> field("%Y", value);
      case "QUARTER" -> "((" + field("%m", value) + "+2)/3)";
      case "MONTH" -> field("%m", value);
      case "WEEK" -> field("%V", value);
      case "DAY", "DAY_OF_MONTH" -> field("%d", value);
      case "DAY_OF_WEEK" -> "(" + field("%w", value) + "+1)";
      case "DAY_OF_YEAR" -> field("%j", value);
      case "HOUR" -> field("%H", value);
      case "MINUTE" -> field("%M", value);
      // Take the seconds from the text after "hh:mm:". For a date without a time, that text is
      // empty and casts to 0.
      case "SECOND" -> "cast(substr(?2,instr(?2||':',':')+4) as real)";
      case "EPOCH" -> "unixepoch(" + whole(value) + ")";
      case "TIME" -> timeOfDay(value);
      default -> null;
    };
  }

  /**
   * Translates {@code timestampadd(unit, amount, value)}.
   *
   * @param wholeAmount whether the amount has no fraction
   */
  static String add(String unit, TemporalType type, boolean wholeAmount) {
    return switch (unit) {
      case "YEAR" -> add("(?2)", "years','floor", type);
      case "QUARTER" -> add("((?2)*3)", "months','floor", type);
      case "MONTH" -> add("(?2)", "months','floor", type);
      case "WEEK" -> add("((?2)*7)", "days", type);
      case "DAY" -> add("(?2)", "days", type);
      case "HOUR" -> add("(?2)", "hours", type);
      case "MINUTE" -> add("(?2)", "minutes", type);
      case "SECOND" ->
          wholeAmount ? add("(?2)", "seconds", type) : addNanos("(?2)*1000000000", type);
      case "NANOSECOND", "NATIVE" -> addNanos("?2", type);
      default -> throw new IllegalArgumentException("a duration in the unit " + unit);
    };
  }

  private static String add(String amount, String modifier, TemporalType type) {
    // The standard SQL mode refuses to concatenate a quotient, so format the amount explicitly.
    String arguments = ",printf('%s'," + amount + ")||' " + modifier + "')";
    int point = point(type);
    return switch (type) {
      case DATE -> "date(" + whole("?3") + arguments;
      case TIME -> "(time(substr(?3,1,8)" + arguments + "||substr(?3," + point + "))";
      case TIMESTAMP -> "(datetime(" + whole("?3") + arguments + "||substr(?3," + point + "))";
    };
  }

  /**
   * Returns SQL that adds nanoseconds to a time or timestamp. The SQL splits the sum into seconds
   * and a fraction by integer division, which rounds the wrong way for negative numbers. It
   * therefore adds 4 billion seconds first, and subtracts them afterwards.
   */
  private static String addNanos(String amount, TemporalType type) {
    String function = type == TemporalType.TIME ? "time" : "datetime";
    int point = point(type);
    return "(select "
        + function
        + "(s,(n/1000000000-4000000000)||' seconds')||case when n%1000000000=0 then '' when"
        + " n%1000000=0 then printf('.%03d',n%1000000000/1000000) when n%1000=0 then"
        + " printf('.%06d',n%1000000000/1000) else printf('.%09d',n%1000000000) end from (select"
        + " substr(v,1,"
        + (point - 1)
        + ") as s,cast(trunc(a) as bigint)+cast(substr(substr(v,"
        + (point + 1)
        + ")||'000000000',1,9) as integer)+4000000000000000000 as n from (select ?3 as v,"
        + amount
        + " as a)))";
  }

  /** Translates {@code timestampdiff(unit, from, to)}, counting whole units as java.time does. */
  static String difference(String unit, TemporalType from, TemporalType to) {
    return switch (unit) {
      case "YEAR" -> months(12);
      case "QUARTER" -> months(3);
      case "MONTH" -> months(1);
      case "WEEK" -> units(7 * SECONDS_OF_A_DAY, from, to);
      case "DAY" -> units(SECONDS_OF_A_DAY, from, to);
      case "HOUR" -> units(3_600, from, to);
      case "MINUTE" -> units(60, from, to);
      case "SECOND" -> "(" + seconds(from, to) + "+" + fractions(from, to) + ")";
      case "NANOSECOND", "NATIVE" ->
          "("
              + seconds(from, to)
              + "*1000000000+cast(round("
              + fractions(from, to)
              + "*1000000000) as bigint))";
      default -> throw new IllegalArgumentException("a duration in the unit " + unit);
    };
  }

  private static String units(int seconds, TemporalType from, TemporalType to) {
    // In Lockstep's standard SQL mode, a cast rounds, so call trunc() first. Cast to bigint,
    // because the type integer has only 32 bits in that mode.
    return "cast(trunc(("
        + seconds(from, to)
        + "+"
        + fractions(from, to)
        + ")/"
        + seconds
        + ") as bigint)";
  }

  private static String seconds(TemporalType from, TemporalType to) {
    return "(unixepoch(substr(?3,1,"
        + (point(to) - 1)
        + "))-unixepoch(substr(?2,1,"
        + (point(from) - 1)
        + ")))";
  }

  private static String fractions(TemporalType from, TemporalType to) {
    return "(" + fraction("?3", to) + "-" + fraction("?2", from) + ")";
  }

  private static String fraction(String value, TemporalType type) {
    return type == TemporalType.DATE
        ? "0"
        : "cast(0||substr(" + value + "," + point(type) + ") as double)";
  }

  /**
   * Returns SQL for the number of whole periods between two timestamps. For example, from January
   * 15 at 10:00 to February 15 at 09:00 is not yet a whole month, as in {@link
   * java.time.LocalDateTime#until}.
   *
   * @param months the length of a period, such as 12 for years
   */
  private static String months(int months) {
    String before =
        "(" + day("?3") + ">" + day("?2") + " and " + time("?3") + "<" + time("?2") + ")";
    String after =
        "(" + day("?3") + "<" + day("?2") + " and " + time("?3") + ">" + time("?2") + ")";
    String end =
        "date("
            + whole("?3")
            + ",(cast("
            + after
            + " as integer)-cast("
            + before
            + " as integer))||' days')";
    return "((" + position(end) + "-" + position("?2") + ")/" + months * DAYS_OF_A_MONTH + ")";
  }

  private static String day(String value) {
    return "date(" + whole(value) + ")";
  }

  private static String time(String value) {
    return "(time(" + whole(value) + ")||substr(" + value + ",20))";
  }

  /**
   * Returns SQL that encodes a date as {@code (year * 12 + month) * 32 + day}. The difference of
   * two such numbers, divided by 32, is the number of whole months between the dates.
   */
  private static String position(String date) {
    return "(("
        + field("%Y", date)
        + "*12+"
        + field("%m", date)
        + ")*"
        + DAYS_OF_A_MONTH
        + "+"
        + field("%d", date)
        + ")";
  }

  /** Translates {@code trunc(value, unit)}. */
  static String truncate(String unit, TemporalType type) {
    String function = type == TemporalType.DATE ? "date(" : "datetime(";
    String value = function + whole("?1");
    return switch (unit) {
      case "YEAR" -> value + ",'start of year')";
      case "QUARTER" -> value + ",'start of month',-((" + field("%m", "?1") + "-1)%3)||' months')";
      case "MONTH" -> value + ",'start of month')";
      case "WEEK" -> value + ",'start of day','-6 days','weekday 1')";
      case "DAY" -> value + ",'start of day')";
      case "HOUR" -> "(substr(" + value + "),1,13)||':00:00')";
      case "MINUTE" -> "(substr(" + value + "),1,16)||':00')";
      case "SECOND" -> value + ")";
      default -> throw new IllegalArgumentException("trunc() to the unit " + unit);
    };
  }

  /** Translates a cast to a date or time type. Returns null for other casts. */
  static String cast(CastType from, CastType to) {
    boolean text =
        switch (from) {
          case STRING, DATE, TIME, TIMESTAMP, OFFSET_TIMESTAMP, ZONE_TIMESTAMP, OTHER, NULL -> true;
          default -> false;
        };
    if (!text) {
      return null;
    }
    return switch (to) {
      case DATE -> "date(" + whole("?1") + ")";
      // Drop a timestamp's fraction, since Hibernate casts to time(0) on other databases.
      case TIME -> isTimestamp(from) ? "time(" + whole("?1") + ")" : timeOfDay("?1");
      case TIMESTAMP, OFFSET_TIMESTAMP, ZONE_TIMESTAMP ->
          "(datetime(" + whole("?1") + ")" + fraction("?1") + ")";
      default -> null;
    };
  }

  private static boolean isTimestamp(CastType type) {
    return type == CastType.TIMESTAMP
        || type == CastType.OFFSET_TIMESTAMP
        || type == CastType.ZONE_TIMESTAMP;
  }

  /** Returns SQL for a value's time of day, including fractional seconds. */
  static String timeOfDay(String value) {
    return "(time(" + whole(value) + ")" + fraction(value) + ")";
  }

  /** Returns SQL that appends the value's fractional seconds, if it has any. */
  private static String fraction(String value) {
    return "||substr(" + value + ",instr(" + value + "||':',':')+6)";
  }
}
