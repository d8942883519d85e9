package dev.lockstep.importer.csv;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses times of day in common notations, such as "14:30" or "2:30 pm". */
final class TimeText {
  private static final Pattern TIME =
      Pattern.compile(
          "([0-9]{1,2}):([0-9]{2})(?::([0-9]{2})(?:[.,]([0-9]{1,9}))?)?"
              + "(?: ?([AaPp])\\.?[Mm]\\.?)?( ?(?:Z|UTC|[-+][0-9]{2}(?::?[0-9]{2})?))?");

  private static final int HOURS = 24;
  private static final int HALF_DAY = 12;
  private static final int MINUTES = 60;

  private TimeText() {}

  /**
   * Normalizes a time to hh:mm:ss, keeping any fraction and zone. Returns null if the text is not a
   * valid time.
   */
  static String read(String text) {
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      return null;
    }
    int hour = Integer.parseInt(time.group(1));
    int minute = Integer.parseInt(time.group(2));
    int second = time.group(3) == null ? 0 : Integer.parseInt(time.group(3));
    if (time.group(5) != null) {
      if (hour < 1 || hour > HALF_DAY) {
        return null;
      }
      hour = hour % HALF_DAY + ("Pp".contains(time.group(5)) ? HALF_DAY : 0);
    }
    if (hour >= HOURS || minute >= MINUTES || second >= MINUTES) {
      return null;
    }
    return String.format(Locale.ROOT, "%02d:%02d:%02d", hour, minute, second)
        + (time.group(4) == null ? "" : "." + time.group(4))
        + (time.group(6) == null ? "" : time.group(6).strip().replace("UTC", "Z"));
  }
}
