package dev.lockstep.hibernate;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneOffsetTransitionRule;
import java.time.zone.ZoneRules;
import java.util.List;

/**
 * Writes SQL that converts a timestamp from one time zone to another. Hibernate caches SQL, and the
 * nodes do not know the JVM's zone, so the SQL itself lists when the zones change their offsets.
 *
 * @param since the earliest instant that the timestamp can be
 */
record ZoneShift(ZoneId from, ZoneId to, Instant since) {
  private static final DateTimeFormatter SECONDS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

  /**
   * Returns the SQL for the converted timestamp.
   *
   * @param value SQL without parameters, which is repeated many times
   */
  String apply(String value) {
    return from.equals(to)
        ? value
        : "(datetime(substr(%1$s,1,19),((%2$s)-(%3$s))||' seconds')||substr(%1$s,20))"
            .formatted(value, offset(to.getRules(), value), offset(from.getRules(), value));
  }

  /** Returns SQL for a zone's offset in seconds. It tests the latest transitions first. */
  private String offset(ZoneRules zone, String value) {
    List<ZoneOffsetTransition> history = zone.getTransitions();
    StringBuilder branches = new StringBuilder();
    String offset =
        zone.getTransitionRules().isEmpty()
            ? seconds(zone.getOffset(Instant.MAX))
            : yearlyOffset(zone, value);
    for (int i = history.size() - 1; i >= 0 && history.get(i).getInstant().isAfter(since); i--) {
      ZoneOffsetTransition transition = history.get(i);
      branches.append(
          " when %s>='%s' then %s".formatted(value, SECONDS.format(timeOf(transition)), offset));
      offset = seconds(transition.getOffsetBefore());
    }
    return branches.isEmpty() ? offset : "case" + branches + " else " + offset + " end";
  }

  /** Returns SQL for the offset under the zone's present rules of daylight saving time. */
  private String yearlyOffset(ZoneRules zone, String value) {
    StringBuilder sql = new StringBuilder("case");
    for (ZoneOffsetTransitionRule rule : zone.getTransitionRules()) {
      sql.append(
          " when %s<%s then %s"
              .formatted(value, timeInYearOf(value, rule), seconds(rule.getOffsetBefore())));
    }
    return sql + " else " + seconds(zone.getTransitionRules().get(0).getOffsetBefore()) + " end";
  }

  /**
   * Returns SQL for when a rule, such as "the first Sunday from March 25 on", applies in a year.
   */
  private String timeInYearOf(String value, ZoneOffsetTransitionRule rule) {
    int year = Year.now(ZoneOffset.UTC).getValue();
    LocalDate first = LocalDate.of(year, rule.getMonth(), rule.getDayOfMonthIndicator());
    boolean fixed = rule.getDayOfWeek() == null;
    LocalDate day = fixed ? first : first.with(TemporalAdjusters.nextOrSame(rule.getDayOfWeek()));
    return "datetime(substr(%s,1,4)||'%s'%s,'%s seconds')"
        .formatted(
            value,
            first.toString().substring(4),
            fixed ? "" : ",'weekday " + rule.getDayOfWeek().getValue() % 7 + "'",
            Duration.between(day.atStartOfDay(), timeOf(rule.createTransition(year))).toSeconds());
  }

  private LocalDateTime timeOf(ZoneOffsetTransition transition) {
    return LocalDateTime.ofInstant(transition.getInstant(), from);
  }

  private static String seconds(ZoneOffset offset) {
    return Integer.toString(offset.getTotalSeconds());
  }
}
