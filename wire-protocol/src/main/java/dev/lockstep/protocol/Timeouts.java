package dev.lockstep.protocol;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values of settings such as {@code lock_timeout}, in PostgreSQL's spelling. */
public final class Timeouts {

  private record Unit(String name, long millis) {}

  private static final List<Unit> UNITS =
      List.of(
          new Unit("d", 86_400_000),
          new Unit("h", 3_600_000),
          new Unit("min", 60_000),
          new Unit("s", 1_000),
          new Unit("ms", 1));

  private static final Pattern DURATION =
      Pattern.compile("\\s*\\+?(\\d{1,10}(?:\\.\\d+)?)\\s*(d|h|min|s|ms)?\\s*");

  private Timeouts() {}

  /** Returns the milliseconds of a duration, 0 for null, or -1 if the text is none. */
  public static int millis(String value) {
    if (value == null) {
      return 0;
    }
    Matcher match = DURATION.matcher(value);
    if (!match.matches()) {
      return -1;
    }
    long unit =
        UNITS.stream()
            .filter(each -> each.name().equals(match.group(2)))
            .mapToLong(Unit::millis)
            .findFirst()
            .orElse(1);
    long millis = Math.round(Double.parseDouble(match.group(1)) * unit);
    return millis > Integer.MAX_VALUE ? -1 : (int) millis;
  }

  /** Returns what SHOW gives after a SET of this value, or null if it is no duration. */
  public static String canonical(String value) {
    int millis = millis(value);
    if (millis <= 0) {
      return millis == 0 ? "0" : null;
    }
    Unit unit =
        UNITS.stream().filter(each -> millis % each.millis() == 0).findFirst().orElseThrow();
    return millis / unit.millis() + unit.name();
  }
}
