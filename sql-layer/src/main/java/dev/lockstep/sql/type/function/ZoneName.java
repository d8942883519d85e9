package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.ZoneRulesText;
import dev.lockstep.sql.runtime.compute.FunctionFamily;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.time.ZoneId;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts the name of a time zone to the offsets that {@code runtime.compute.ZoneHistory} reads.
 * Only literals and parameters have this type, so only the translating node uses its zone data.
 */
final class ZoneName implements CustomType {
  static final ZoneName TYPE = new ZoneName();

  /** The hours east of UTC. As in PostgreSQL, an abbreviation has no summer time. */
  private static final Map<String, Integer> ABBREVIATIONS =
      Stream.of(
              """
              utc:0 uct:0 gmt:0 z:0 zulu:0 wet:0 bst:1 cet:1 met:1 cest:2 eet:2 eest:3 jst:9
              aest:10 aedt:11 edt:-4 est:-5 cdt:-5 cst:-6 mdt:-6 mst:-7 pdt:-7 pst:-8 hst:-10
              """
                  .split("\\s+"))
          .map(entry -> entry.split(":", 2))
          .collect(
              Collectors.toUnmodifiableMap(entry -> entry[0], entry -> Integer.valueOf(entry[1])));

  private static final Map<String, String> REGIONS =
      ZoneId.getAvailableZoneIds().stream()
          .collect(Collectors.toUnmodifiableMap(SqlNames::lower, id -> id));

  /** An offset in POSIX style, which counts westwards. */
  private static final Pattern POSIX =
      Pattern.compile("(?:utc|gmt)?([+-]?)(\\d\\d?)(?::([0-5]\\d))?");

  private ZoneName() {}

  @Override
  public String name() {
    return "time zone";
  }

  @Override
  public String storedName() {
    return "TEXT";
  }

  @Override
  public Object convert(Object value) throws InvalidValueException {
    String name = SqlNames.lower(FunctionFamily.text(value));
    Matcher posix = POSIX.matcher(name);
    if (ABBREVIATIONS.containsKey(name)) {
      return Integer.toString(ABBREVIATIONS.get(name) * 3600);
    } else if (REGIONS.containsKey(name)) {
      return ZoneRulesText.of(ZoneId.of(REGIONS.get(name)).getRules());
    } else if (posix.matches()) {
      int minutes =
          Integer.parseInt(posix.group(2)) * 60
              + Integer.parseInt(Objects.toString(posix.group(3), "0"));
      return Integer.toString(minutes * (posix.group(1).equals("-") ? 60 : -60));
    }
    throw FunctionFamily.invalid(
        "time zone \"" + value + "\" not recognized; use a name such as Europe/Vienna");
  }
}
