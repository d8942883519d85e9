package dev.lockstep.sql.function;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Replaces the {@code localtime} and {@code utc} modifiers of a date function with fixed offsets
 * for the client's time zone. Their side effects are reproduced too: {@code utc} cancels an earlier
 * {@code subsec} and resets the month-overflow days that a later {@code floor} uses. Each is a
 * no-op if the time is already local or UTC, respectively.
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
   * A date modifier that adds nothing, but normalizes the time. It also makes SQLite forget by how
   * many days the date overflowed its month, which a later {@code floor} modifier would subtract.
   */
  private static final String FORGET_FLOOR = "+0 days";

  /** An invalid modifier, which makes the result NULL. */
  private static final String NO_TIME = "";

  /** A modifier that normalizes the time without other side effects. */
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
   * Starts an empty list of modifiers.
   *
   * @param time the time value, or null for the current time
   * @param subsecond whether the time value itself is {@code subsec}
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
   * Returns an {@code N seconds} date modifier. Besides shifting the time, it makes SQLite forget
   * any month overflow that a later {@code floor} modifier would undo.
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
   * Whether a date modifier, such as {@code 'start of day'}, discards the zone offset of the time
   * value and uses the date and time as written.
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
