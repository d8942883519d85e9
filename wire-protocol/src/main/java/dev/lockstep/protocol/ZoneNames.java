package dev.lockstep.protocol;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The values of the setting {@code TimeZone}, in PostgreSQL's spelling: a name of the time zone
 * database, or an offset in POSIX's form, which counts the hours <em>west</em> of Greenwich.
 */
public final class ZoneNames {

  private static final Map<String, String> REGIONS =
      ZoneId.getAvailableZoneIds().stream()
          .collect(Collectors.toMap(id -> id.toLowerCase(Locale.ROOT), Function.identity()));

  /** Names of the time zone database that Java leaves out. */
  private static final Map<String, String> FIXED =
      Map.of("EST", "EST+5", "MST", "MST+7", "HST", "HST+10");

  private static final Pattern POSIX =
      Pattern.compile("(?:[A-Za-z]*|<[-+:\\w]+>)([-+]?)(\\d{1,2})(?::(\\d{1,2})(?::(\\d{1,2}))?)?");

  private static final Pattern HOURS = Pattern.compile("[-+]?\\d{1,2}(\\.\\d+)?");

  private ZoneNames() {}

  /**
   * Returns the name that SHOW gives after a SET of this value, or null if it is no time zone. A
   * plain number counts the hours east of Greenwich.
   */
  public static String canonical(String value) {
    String name =
        HOURS.matcher(value).matches()
            ? ofOffset((int) Math.round(Double.parseDouble(value) * 3600))
            : REGIONS.getOrDefault(value.toLowerCase(Locale.ROOT), value.toUpperCase(Locale.ROOT));
    return zoneOf(name) == null ? null : name;
  }

  /** Returns the name of a fixed offset, in seconds east of Greenwich. */
  public static String ofOffset(int seconds) {
    int all = Math.abs(seconds);
    String digits =
        String.format(Locale.ROOT, "%02d:%02d:%02d", all / 3600, all / 60 % 60, all % 60)
            .replaceFirst("(:00)+$", "");
    return seconds < 0 ? "<-" + digits + ">+" + digits : "<+" + digits + ">-" + digits;
  }

  /** Returns the name of one of Java's zones. */
  public static String of(ZoneId zone) {
    if (REGIONS.containsValue(zone.getId())) {
      return zone.getId();
    }
    return zone.normalized() instanceof ZoneOffset offset && offset.getTotalSeconds() != 0
        ? ofOffset(offset.getTotalSeconds())
        : "UTC";
  }

  /** Returns the zone of a {@linkplain #canonical canonical} name, or null if it is unknown. */
  public static ZoneId zoneOf(String name) {
    String region = REGIONS.get(name.toLowerCase(Locale.ROOT));
    if (region != null) {
      return ZoneId.of(region);
    }
    Matcher posix = POSIX.matcher(FIXED.getOrDefault(name, name));
    if (!posix.matches()) {
      return null;
    }
    int east = posix.group(1).equals("-") ? 1 : -1;
    try {
      return ZoneOffset.ofHoursMinutesSeconds(
          east * number(posix, 2), east * number(posix, 3), east * number(posix, 4));
    } catch (DateTimeException outOfRange) {
      return null;
    }
  }

  private static int number(Matcher match, int group) {
    return match.group(group) == null ? 0 : Integer.parseInt(match.group(group));
  }
}
