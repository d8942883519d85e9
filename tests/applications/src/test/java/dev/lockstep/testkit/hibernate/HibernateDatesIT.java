package dev.lockstep.testkit.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.hibernate.HibernateEntities.Appointment;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** HQL's date functions give what Java computes of the same values. */
@Tag("slow")
final class HibernateDatesIT extends HibernateOnNodes {
  /** An end of a month, a leap day just before midnight, a time before 1970, and a whole day. */
  private static final List<LocalDateTime> MOMENTS =
      List.of(
          LocalDateTime.parse("2026-07-31T12:34:56.789"),
          LocalDateTime.parse("2024-02-29T23:59:59.999999"),
          LocalDateTime.parse("1969-12-31T00:00:01"),
          LocalDateTime.parse("2027-01-01T00:00"));

  private static final LocalDateTime OTHER = LocalDateTime.parse("2025-03-30T18:00:00.5");

  /** An expression of an appointment's attributes, and the same in Java. */
  private record Expression(String hql, Function<LocalDateTime, Object> java) {}

  private static final List<Expression> EXPRESSIONS = new ArrayList<>();

  private static void given(String hql, Function<LocalDateTime, Object> java) {
    EXPRESSIONS.add(new Expression(hql, java));
  }

  static {
    fields();
    sums();
    differences();
    conversions();
  }

  private static void fields() {
    given("year(at)", LocalDateTime::getYear);
    given("month(at)", LocalDateTime::getMonthValue);
    given("day(at)", LocalDateTime::getDayOfMonth);
    given("hour(at)", LocalDateTime::getHour);
    given("minute(at)", LocalDateTime::getMinute);
    given("floor(second(at))", LocalDateTime::getSecond);
    given("extract(year from day)", LocalDateTime::getYear);
    given("extract(day from day)", LocalDateTime::getDayOfMonth);
    given("extract(day of month from at)", LocalDateTime::getDayOfMonth);
    given("extract(day of year from at)", LocalDateTime::getDayOfYear);
    given("extract(day of week from at)", at -> at.getDayOfWeek().getValue() % 7 + 1);
    given("extract(week from at)", at -> at.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
    given("extract(quarter from day)", at -> at.get(IsoFields.QUARTER_OF_YEAR));
    given("extract(epoch from at)", at -> at.toEpochSecond(ZoneOffset.UTC));
    given("extract(hour from time)", LocalDateTime::getHour);
    given("extract(minute from time)", LocalDateTime::getMinute);
    given("floor(extract(second from time))", LocalDateTime::getSecond);
    given("extract(date from at)", LocalDateTime::toLocalDate);
    given("date_trunc('month', at)", at -> month(at).atStartOfDay());
    given("trunc(at, year)", at -> at.toLocalDate().withDayOfYear(1).atStartOfDay());
    given("trunc(at, quarter)", at -> quarter(at).atStartOfDay());
    given("trunc(at, month)", at -> month(at).atStartOfDay());
    given("trunc(at, week)", at -> monday(at).atStartOfDay());
    given("trunc(at, day)", at -> at.truncatedTo(ChronoUnit.DAYS));
    given("trunc(at, hour)", at -> at.truncatedTo(ChronoUnit.HOURS));
    given("trunc(at, minute)", at -> at.truncatedTo(ChronoUnit.MINUTES));
    given("trunc(at, second)", at -> at.truncatedTo(ChronoUnit.SECONDS));
  }

  private static LocalDate month(LocalDateTime at) {
    return at.toLocalDate().withDayOfMonth(1);
  }

  private static LocalDate quarter(LocalDateTime at) {
    return month(at).withMonth(at.getMonth().firstMonthOfQuarter().getValue());
  }

  private static LocalDate monday(LocalDateTime at) {
    return at.toLocalDate().with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
  }

  private static void sums() {
    given("at + 1 year", at -> at.plusYears(1));
    given("at + 1 quarter", at -> at.plusMonths(3));
    given("at + 7 month", at -> at.plusMonths(7));
    given("at - 1 month", at -> at.minusMonths(1));
    given("at + 2 week", at -> at.plusWeeks(2));
    given("at - 1 day", at -> at.minusDays(1));
    given("at - 1 hour", at -> at.minusHours(1));
    given("at + 90 minute", at -> at.plusMinutes(90));
    given("at + 3 second", at -> at.plusSeconds(3));
    given("at - 1.5 second", at -> at.minus(Duration.ofMillis(1_500)));

    given("day + 1 day", at -> at.toLocalDate().plusDays(1));
    given("day - 7 month", at -> at.toLocalDate().minusMonths(7));
    given("timestampadd(month, 1, day)", at -> at.toLocalDate().plusMonths(1));
  }

  /** Those in months and years are wrong on PostgreSQL too; {@link HqlComparisonIT} has them. */
  private static void differences() {
    for (ChronoUnit unit :
        List.of(ChronoUnit.WEEKS, ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES)) {

      String name = unit.toString().toLowerCase(Locale.ROOT).replaceFirst("s$", "");
      given("timestampdiff(" + name + ", at, :other)", at -> unit.between(at, OTHER));
      given("(at - :other) by " + name, at -> unit.between(OTHER, at));
    }
    given("timestampdiff(nanosecond, at, at + 1 hour)", at -> 3_600_000_000_000L);
    given("timestampdiff(day, day, day + 3 day)", at -> 3);
    given("(day + 40 day - day) by day", at -> 40);
    given("(at - at) by day", at -> 0);
  }

  private static void conversions() {
    given("cast(at as LocalDate)", LocalDateTime::toLocalDate);
    given("cast(day as LocalDateTime)", at -> at.toLocalDate().atStartOfDay());
    given("cast('2026-07-31' as LocalDate)", at -> LocalDate.parse("2026-07-31"));
    given("cast(day as string)", at -> at.toLocalDate().toString());
    for (String pattern :
        List.of(
            "yyyy-MM-dd",
            "dd/MM/yyyy HH:mm:ss",
            "d.M.yy H:m:s",
            "EEEE, d MMMM yyyy 'at' h:mm a",
            "EEE MMM dd",
            "HH:mm:ss.SSS",
            "yyyy-MM-dd'T'HH:mm:ss.SSSSSS")) {
      DateTimeFormatter formatter = DateTimeFormatter.ofPattern(pattern, Locale.US);
      given("format(at as '" + pattern.replace("'", "''") + "')", formatter::format);
    }
  }

  @Test
  void functionsGiveWhatJavaComputes() {
    inTransaction(session -> {
      for (int i = 0; i < MOMENTS.size(); i++) {
        session.persist(new Appointment(i, MOMENTS.get(i)));
      }
    });
    SoftAssertions all = new SoftAssertions();
    for (Expression expression : EXPRESSIONS) {
      all.assertThatCode(
              () -> {
                List<?> found = values(expression.hql());
                for (int i = 0; i < MOMENTS.size(); i++) {
                  all.assertThat(comparable(found.get(i)))
                      .as("%s of %s", expression.hql(), MOMENTS.get(i))
                      .isEqualTo(comparable(expression.java().apply(MOMENTS.get(i))));
                }
              })
          .as(expression.hql())
          .doesNotThrowAnyException();
    }
    all.assertAll();
  }

  private List<?> values(String expression) {
    return sessions.fromSession(session -> {
      var query =
          session.createSelectionQuery(
              "select " + expression + " from Appointment order by id", Object.class);
      if (expression.contains(":other")) {
        query.setParameter("other", OTHER);
      }
      return query.getResultList();
    });
  }

  /** Hibernate's numbers are of several classes. */
  private static Object comparable(Object value) {
    return value instanceof Number
        ? new BigDecimal(value.toString()).stripTrailingZeros().toPlainString()
        : value;
  }

  @Test
  void timesKeepTheirFractions() {
    LocalDateTime at = MOMENTS.get(0);
    inTransaction(session -> session.persist(new Appointment(1, at)));
    LocalTime time = at.toLocalTime();
    assertThat(values("time")).isEqualTo(List.of(time));
    // Hibernate 6 reads a float.
    assertThat(((Number) values("second(at)").get(0)).floatValue()).isEqualTo(56.789f);
  }

  /** A number that is a text is equal to no number. */
  @Test
  void conditionsFindWhatTheFunctionsShow() {
    LocalDateTime at = MOMENTS.get(0);
    inTransaction(session -> session.persist(new Appointment(1, at)));
    for (String condition :
        List.of(
            "year(at) = 2026",
            "month(at) in (6, 7)",
            "hour(at) between 12 and 13",
            "extract(day of year from day) > 200",
            "at + 1 hour = datetime 2026-07-31 13:34:56.789",
            "at + 1 hour > at",
            "day + 1 day = date 2026-08-01",
            "cast(at as LocalDate) = day")) {
      assertThat(number("select count(*) from Appointment where " + condition))
          .as(condition)
          .isEqualTo(1);
    }
  }
}
