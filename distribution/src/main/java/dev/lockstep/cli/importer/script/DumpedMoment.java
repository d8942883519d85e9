package dev.lockstep.cli.importer.script;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value of PostgreSQL's {@code timestamp with time zone}, such as {@code 2026-07-01 14:00:00+02}:
 * the moment as the clock of the server's zone showed it, which is nothing that the row knows.
 */
final class DumpedMoment {
  private static final Pattern MOMENT =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d)(\\.\\d+)?([-+]\\d\\d(?::\\d\\d){0,2})");

  private static final Pattern SOMEWHERE =
      Pattern.compile(":\\d\\d(?:\\.\\d+)?[-+]\\d\\d(?::\\d\\d){0,2}'");

  private static final DateTimeFormatter DATE_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

  private DumpedMoment() {}

  /** Whether a statement may have one. */
  static boolean isIn(String sql) {
    return SOMEWHERE.matcher(sql).find();
  }

  /**
   * The same moment as the driver stores it.
   *
   * @param zone in which connections store moments
   * @return the text itself if it is none
   */
  static String inZone(String text, ZoneId zone) {
    Matcher moment = MOMENT.matcher(text);
    if (!moment.matches()) {
      return text;
    }
    Instant instant =
        LocalDateTime.parse(moment.group(1) + "T" + moment.group(2))
            .toInstant(ZoneOffset.of(moment.group(4)));
    ZonedDateTime there = instant.atZone(zone);
    String fraction = moment.group(3) == null ? "" : moment.group(3);
    String local = DATE_TIME.format(there) + fraction;
    // Of two moments that the clock showed alike, the later one says which it is.
    boolean isPlain = there.toLocalDateTime().atZone(zone).toInstant().equals(instant);
    return isPlain ? local : local + there.getOffset().getId();
  }
}
