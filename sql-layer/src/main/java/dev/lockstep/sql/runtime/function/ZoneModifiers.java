package dev.lockstep.sql.runtime.function;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Rewrites the modifiers of an SQLite date function so that it uses the client's time zone instead
 * of the node's. {@code localtime} and {@code utc} become fixed offsets. As in SQLite, neither
 * shifts a time that is already in its target zone. Two side effects of {@code utc} are reproduced
 * too: it cancels an earlier {@code subsec}, and it keeps a later {@code floor} from undoing an
 * overflow into the next month.
 *
 * <p>Three edge cases differ from SQLite running in UTC, identically on all nodes. Outside the
 * years -4713 to 9999 the result is NULL. An out-of-range day followed by a time zone is
 * normalized. So is the day after 28 February in a year such as 2100, for which SQLite's {@code
 * localtime} gives 29 February.
 *
 * <p>Source: {@code parseModifier} in {@code date.c} of SQLite 3.54.
 */
final class ZoneModifiers {
  /**
   * A date modifier that normalizes the time and disables a later {@code floor} modifier. If adding
   * a month to January 31 overflows into March, {@code floor} normally goes back to the end of
   * February. Adding zero days in between makes SQLite forget the overflow.
   */
  private static final String FORGET_FLOOR = "+0 days";

  /** A deliberately invalid date modifier, used to make a date function return NULL. */
  private static final String NO_TIME = "";

  /**
   * A date modifier that shifts the time by zero. Its only effect is that SQLite normalizes the
   * time value.
   */
  private static final String NO_CHANGE = "+00:00";

  private static final Pattern UTC_TEXT =
      Pattern.compile(
          "(-?\\d{4}-.*\\d\\s*([+-]\\d\\d:\\d\\d|[zZ])|.*\\d\\s*([+-]00:00|[zZ]))\\s*(\0.*)?",
          Pattern.DOTALL);

  /** Matches a time with a zone offset, which SQLite converts to UTC when a modifier is applied. */
  private static final Pattern TIME_WITH_ZONE =
      Pattern.compile(".*\\d\\s*[+-]\\d\\d:\\d\\d\\s*(\0.*)?", Pattern.DOTALL);

  /** The client's time zone, or null for UTC. */
  private final ClientOffset place;

  private final List<Object> modifiers = new ArrayList<>();
  private boolean local;
  private boolean utc;
  private boolean zoned;
  private boolean subsecond;

  /**
   * Starts rewriting the modifiers of one call of a date function.
   *
   * @param time the call's time argument, or null for the current time
   * @param subsecond whether the time argument is the word {@code subsec}, as in {@code
   *     datetime('subsec')}
   * @param place the client's time zone, or null for UTC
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

  /**
   * Returns a {@code +HH:MM:SS} date modifier that shifts a time by this many seconds. Unlike
   * {@code N seconds}, this form does not affect a later {@code floor} modifier.
   */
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

  /**
   * Returns the date modifier {@code N seconds}, which shifts a time. As a side effect, a later
   * {@code floor} modifier no longer moves an overflowed date, such as February 31, back to the end
   * of its month.
   */
  private static String seconds(Long seconds) {
    return seconds == null ? NO_TIME : seconds + " seconds";
  }

  /** Returns the rewritten modifiers in order. */
  List<Object> toList() {
    if (subsecond) {
      // Append the subsec modifier last; it has the same effect in any position.
      modifiers.add("subsec");
    }
    return modifiers;
  }

  /**
   * Emulates the {@code utc} modifier, which also cancels earlier {@code subsec} modifiers.
   *
   * @param move the modifier that shifts the time to UTC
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
      // Pad with no-op modifiers, so that later modifiers keep their argument positions.
      modifiers.add(NO_CHANGE);
    }
  }

  /**
   * Whether this date modifier makes SQLite ignore a zone offset such as {@code +02:00} in the time
   * value, and use the date and time as written. The {@code start of} and {@code weekday} modifiers
   * do so.
   */
  private static boolean forgetsZone(Object modifier) {
    return DateFunction.startsText(modifier, "start of ")
        || DateFunction.startsText(modifier, "weekday ");
  }

  /**
   * Whether this date modifier, such as {@code unixepoch}, works only as the first modifier of a
   * call.
   */
  private static boolean isFirstOnly(Object modifier) {
    return DateFunction.isText(modifier, "auto")
        || DateFunction.isText(modifier, "unixepoch")
        || DateFunction.isText(modifier, "julianday");
  }
}
