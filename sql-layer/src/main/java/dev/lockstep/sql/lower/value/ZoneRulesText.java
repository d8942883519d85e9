package dev.lockstep.sql.lower.value;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneOffsetTransitionRule;
import java.time.zone.ZoneRules;
import java.util.IntSummaryStatistics;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Writes the offsets of a time zone as the text that {@code ZoneHistory} reads on replicas. */
public final class ZoneRulesText {
  private ZoneRulesText() {}

  public static String of(ZoneRules rules) {
    StringJoiner words = new StringJoiner(" ");
    words.add(Integer.toString(rules.getOffset(Instant.MIN).getTotalSeconds()));
    for (ZoneOffsetTransition transition : rules.getTransitions()) {
      words.add(transition.toEpochSecond() + "," + transition.getOffsetAfter().getTotalSeconds());
    }
    rules.getTransitionRules().forEach(rule -> words.add(yearly(rule)));
    return words.toString();
  }

  /** Returns the offsets of such a text, in seconds. Each of its words ends in one. */
  static IntSummaryStatistics offsetsIn(String text) {
    return Stream.of(text.split(" ", -1))
        .mapToInt(word -> Integer.parseInt(word.substring(word.lastIndexOf(',') + 1)))
        .summaryStatistics();
  }

  private static String yearly(ZoneOffsetTransitionRule rule) {
    int indicator = rule.getDayOfMonthIndicator();
    // A negative indicator ends a week that is counted from the end of the month.
    int day = indicator > 0 ? indicator : rule.getMonth().maxLength() + indicator - 5;
    LocalDate sample =
        LocalDate.of(2000, rule.getMonth(), day)
            .with(TemporalAdjusters.nextOrSame(rule.getDayOfWeek()));
    long time =
        rule.createTransition(sample.getYear()).toEpochSecond()
            - sample.atStartOfDay().toEpochSecond(ZoneOffset.UTC);
    return "%s,%s,%s,%s,%s"
        .formatted(
            rule.getMonth().getValue(),
            day,
            rule.getDayOfWeek().getValue(),
            time,
            rule.getOffsetAfter().getTotalSeconds());
  }
}
