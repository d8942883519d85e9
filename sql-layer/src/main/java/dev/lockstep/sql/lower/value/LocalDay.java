package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.lower.rewrite.RewriteRule;
import java.util.IntSummaryStatistics;
import java.util.Locale;

/**
 * The rule for the day of an instant in a named zone. During most hours, that is its day in UTC
 * under every offset that the zone has ever had. Only the other hours need the conversion in Java.
 *
 * @param instant a column
 * @param history the zone's offsets, as {@link ZoneRulesText} writes them
 */
public record LocalDay(Operand instant, String history) implements Operand.OtherForms {
  private static final int HOUR_SECONDS = 3600;

  /** Returns SQL for a timestamp on the same day as the given one, whose time does not count. */
  public static String of(Operand moment, Context context) {
    return moment.otherForms() instanceof LocalDay day
        ? day.either(moment.sql(), context)
        : moment.sql();
  }

  private String either(String usual, Context context) {
    IntSummaryStatistics offsets = ZoneRulesText.offsetsIn(history);
    int firstHour = -Math.floorDiv(Math.min(offsets.getMin(), 0), HOUR_SECONDS);
    int lastHour = 23 + Math.floorDiv(-Math.max(offsets.getMax(), 0), HOUR_SECONDS);
    if (firstHour > lastHour
        || !RowRules.isColumn(instant)
        || !RowRules.apply(
            context, RewriteRule.LOCAL_DAY, instant.bound(), "lockstep_to_time_zone")) {
      return usual;
    }
    return String.format(
        Locale.ROOT,
        "CASE WHEN substr(%1$s, 12, 2) BETWEEN '%2$02d' AND '%3$02d' THEN %1$s ELSE %4$s END",
        instant.sql(),
        firstHour,
        lastHour,
        usual);
  }
}
