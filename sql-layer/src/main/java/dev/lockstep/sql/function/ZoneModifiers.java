package dev.lockstep.sql.function;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Takes {@code localtime} and {@code utc} out of the modifiers of a date function, so that what is
 * left means what they mean in the client's place. They move the time by so much as its clocks are
 * from UTC, and leave traces: {@code utc} forgets what an earlier {@code subsec} said and how many
 * days a step of months went too far, for a later {@code floor}. Neither does anything if the time
 * is of that kind already.
 *
 * <p>Three corners differ from SQLite where it is UTC, alike on all nodes. Outside of the years
 * -4713 to 9999 the answer is NULL. A day that its month does not have, with a time zone behind it,
 * becomes the day that it means. So does the day after 28 February of a year such as 2100, of which
 * SQLite's {@code localtime} makes 29 February.
 *
 * <p>Source: {@code parseModifier} in {@code date.c} of SQLite 3.54.
 */
final class ZoneModifiers {
  /** Fixes the time, forgets the days for {@code floor}. */
  private static final String FORGET_FLOOR = "+0 days";

  /** Makes the answer NULL. */
  private static final String NO_TIME = "";

  /** Fixes the time and forgets nothing. */
  private static final String NO_CHANGE = "+00:00";

  private static final Pattern UTC_TEXT =
      Pattern.compile(
          "(-?\\d{4}-.*\\d\\s*([+-]\\d\\d:\\d\\d|[zZ])|.*\\d\\s*([+-]00:00|[zZ]))\\s*(\0.*)?",
          Pattern.DOTALL);

  /** A time of day with a zone, which is taken for UTC once something is done with it. */
  private static final Pattern TIME_WITH_ZONE =
      Pattern.compile(".*\\d\\s*[+-]\\d\\d:\\d\\d\\s*(\0.*)?", Pattern.DOTALL);

  /** Null where it is always UTC. */
  private final ClientOffset place;

  private final List<Object> modifiers = new ArrayList<>();
  private boolean local;
  private boolean utc;
  private boolean zoned;
  private boolean subsecond;

  /**
   * @param time the time value, null if it is the present
   * @param subsecond whether the time value says so itself
   * @param place null where it is always UTC
   */
  ZoneModifiers(Object time, boolean subsecond, ClientOffset place) {
    this.place = place;
    this.utc = time == null || (time instanceof String text && UTC_TEXT.matcher(text).matches());
    this.zoned = !utc && time instanceof String text && TIME_WITH_ZONE.matcher(text).matches();
    this.subsecond = subsecond;
  }

  void add(Object modifier) throws SQLException {
    if (DateFunction.isText(modifier, "localtime")) {
      modifiers.add(place == null || local ? NO_CHANGE : clock(place.toLocal(modifiers)));
      local = true;
      utc = false;
      zoned = false;
    } else if (!DateFunction.isText(modifier, "utc")) {
      modifiers.add(modifier);
      if (zoned && !DateFunction.isSubsecond(modifier) && !DateFunction.isText(modifier, "auto")) {
        utc = !forgetsZone(modifier);
        zoned = false;
      }
    } else if (utc) {
      modifiers.add(NO_CHANGE);
    } else {
      fixUtc(place == null ? FORGET_FLOOR : seconds(place.toUtc(modifiers)));
      local = false;
      utc = true;
    }
  }

  /** Moves the time and forgets nothing. */
  private static String clock(Long seconds) {
    if (seconds == null) {
      return NO_TIME;
    }
    long size = Math.abs(seconds);
    return String.format(
        Locale.ROOT,
        "%s%02d:%02d:%02d",
        seconds < 0 ? "-" : "+",
        size / 3_600,
        size / 60 % 60,
        size % 60);
  }

  /** Moves the time like {@link #FORGET_FLOOR}. */
  private static String seconds(Long seconds) {
    return seconds == null ? NO_TIME : seconds + " seconds";
  }

  /** What is left of all, in their order. */
  List<Object> toList() {
    if (subsecond) {
      // Its place does not matter.
      modifiers.add("subsec");
    }
    return modifiers;
  }

  /**
   * Forgets what the traces are.
   *
   * @param move the modifier that leads to UTC
   */
  private void fixUtc(String move) {
    subsecond = false;
    int before = modifiers.size();
    boolean movable = modifiers.stream().noneMatch(ZoneModifiers::isFirstOnly);
    modifiers.replaceAll(
        modifier -> !movable && DateFunction.isSubsecond(modifier) ? NO_CHANGE : modifier);
    modifiers.removeIf(DateFunction::isSubsecond);
    modifiers.add(move);
    while (modifiers.size() <= before) {
      // Later modifiers keep their places.
      modifiers.add(NO_CHANGE);
    }
  }

  /** Takes the day and the hours as they are written, without their zone. */
  private static boolean forgetsZone(Object modifier) {
    return DateFunction.startsText(modifier, "start of ")
        || DateFunction.startsText(modifier, "weekday ");
  }

  /** Means something else where it is not the first. */
  private static boolean isFirstOnly(Object modifier) {
    return DateFunction.isText(modifier, "auto")
        || DateFunction.isText(modifier, "unixepoch")
        || DateFunction.isText(modifier, "julianday");
  }
}
