package dev.lockstep.sql.runtime.compute;

import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.SessionZone;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The UTC offsets of a time zone, read from the text that the leader has put into a statement. No
 * replica consults its own zone data.
 *
 * <p>The text has words of numbers, in seconds unless named otherwise. The first word is the
 * initial offset. {@code instant,offset} is a transition. {@code month,day,weekday,time,offset} is
 * a transition in each later year: on the first such weekday from that day on, at that time in UTC.
 */
public final class ZoneHistory {
  private static final int CHARACTERS_MAX = 20_000;
  private static final ParseCache<String, ZoneHistory> CACHE = new ParseCache<>(ZoneHistory::new);

  private record Transition(long instant, long offset) {}

  private record Yearly(Month month, long day, DayOfWeek weekday, long time, long offset) {
    Transition in(int year) {
      LocalDate date =
          LocalDate.of(year, month, 1)
              .plusDays(day - 1)
              .with(TemporalAdjusters.nextOrSame(weekday));
      return new Transition(date.atStartOfDay().toEpochSecond(ZoneOffset.UTC) + time, offset);
    }
  }

  private record Around(int year, List<Transition> transitions) {}

  private final List<Transition> transitions = new ArrayList<>();
  private final List<Yearly> rules = new ArrayList<>();

  /** The last result of {@link #around}, since most rows are from the year of the row before. */
  private volatile Around latest;

  static ZoneHistory of(String text) throws InvalidValueException {
    return CACHE.get(text);
  }

  private ZoneHistory(String text) throws InvalidValueException {
    if (text.length() > CHARACTERS_MAX) {
      throw malformed();
    }
    for (String word : text.split(" ", -1)) {
      if (!word.matches("-?\\d{1,12}(,-?\\d{1,6}){0,4}")) {
        throw malformed();
      }
      long[] n = Stream.of(word.split(",", -1)).mapToLong(Long::parseLong).toArray();
      if (transitions.isEmpty()) {
        transitions.add(new Transition(Long.MIN_VALUE, n[0]));
      } else if (n.length == 2) {
        transitions.add(new Transition(n[0], n[1]));
      } else if (n.length == 5) {
        rules.add(new Yearly(Month.of((int) n[0]), n[1], DayOfWeek.of((int) n[2]), n[3], n[4]));
      } else {
        throw malformed();
      }
    }
  }

  /** Returns a text's zone in the form of a session's. */
  public static SessionZone asSessionZone(String text) throws InvalidValueException {
    ZoneHistory zone = of(text);
    return new SessionZone(second ->
        (int) zone.offsetAt(LocalDateTime.ofEpochSecond(second, 0, ZoneOffset.UTC), false));
  }

  LocalDateTime toLocal(LocalDateTime utc) {
    return utc.plusSeconds(offsetAt(utc, false));
  }

  /** As in PostgreSQL, a skipped time has the earlier offset, and a repeated time the later one. */
  LocalDateTime toUtc(LocalDateTime local) {
    return local.minusSeconds(offsetAt(local, true));
  }

  private long offsetAt(LocalDateTime moment, boolean isLocal) {
    List<Transition> all = around(moment.getYear());
    long second = moment.toEpochSecond(ZoneOffset.UTC);
    int i = all.size() - 1;
    while (second - (isLocal ? all.get(i).offset() : 0) < all.get(i).instant()) {
      i--;
    }
    return all.get(i).offset();
  }

  /** Returns the transitions, followed by the yearly ones around a year. */
  private List<Transition> around(int middle) {
    Around known = latest;
    if (known != null && known.year() == middle) {
      return known.transitions();
    }
    List<Transition> all = new ArrayList<>(transitions);
    for (int year = middle - 1; year <= middle + 1; year++) {
      for (Yearly rule : rules) {
        Transition next = rule.in(year);
        if (next.instant() > all.get(all.size() - 1).instant()) {
          all.add(next);
        }
      }
    }
    latest = new Around(middle, all);
    return all;
  }

  private static InvalidValueException malformed() {
    return FunctionFamily.invalid("the rules of the time zone are malformed");
  }
}
