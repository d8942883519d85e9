package dev.lockstep.web.server;

import java.time.ZoneId;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/**
 * The dialect and time zone for which a request's headers ask. A connection keeps its options for
 * life, and serves only requests with equal options.
 *
 * @param timeZone a name of the time zone database
 */
public record SessionOptions(boolean hasDialect, String timeZone) {
  private static final String DIALECT_HEADER = "Lockstep-Dialect";
  private static final String TIME_ZONE_HEADER = "Lockstep-Time-Zone";
  private static final String DIALECT = "postgresql15";
  private static final String UTC = "UTC";
  private static final Set<String> TIME_ZONES = ZoneId.getAvailableZoneIds();

  /** The options of a request without these headers, as libSQL's clients send it. */
  public static final SessionOptions DEFAULT = new SessionOptions(false, UTC);

  public static SessionOptions of(WebExchange exchange) throws HttpException {
    Optional<String> dialect = exchange.header(DIALECT_HEADER);
    Optional<String> timeZone = exchange.header(TIME_ZONE_HEADER);
    if (dialect.isPresent() && !dialect.get().equals(DIALECT)) {
      throw HttpException.badRequest(DIALECT_HEADER + " must be " + DIALECT);
    }
    if (timeZone.isPresent() && dialect.isEmpty()) {
      throw HttpException.badRequest(
          TIME_ZONE_HEADER + " needs the header " + DIALECT_HEADER + ": " + DIALECT);
    }
    if (timeZone.isPresent() && !isTimeZone(timeZone.get())) {
      throw HttpException.badRequest(
          TIME_ZONE_HEADER + " must be the name of a time zone, such as Europe/Berlin or UTC");
    }
    return new SessionOptions(dialect.isPresent(), timeZone.orElse(UTC));
  }

  /** Whether this is a zone's name. Offsets are not, since SQL reads their sign in two ways. */
  public static boolean isTimeZone(String name) {
    return TIME_ZONES.contains(name);
  }

  /** Adds the driver's properties for these options. */
  void addTo(Properties properties) {
    if (hasDialect) {
      properties.setProperty("dialect", DIALECT);
      // By default, the dialect would switch an empty database to the standard mode.
      properties.setProperty("sqlMode", "any");
      properties.setProperty("options", "-c TimeZone=" + timeZone);
    }
  }
}
