package dev.lockstep.web.server;

import java.time.ZoneId;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/**
 * What a request's headers ask of its connection. A connection keeps its options for life, and
 * serves only requests with equal options.
 *
 * @param namesDialect whether the request names PostgreSQL's dialect, which acts as in a URL
 * @param timeZone a name of the time zone database, or empty for the default, which is UTC
 */
public record SessionOptions(boolean namesDialect, Optional<String> timeZone) {
  private static final String DIALECT_HEADER = "Lockstep-Dialect";
  private static final String TIME_ZONE_HEADER = "Lockstep-Time-Zone";
  private static final String DIALECT = "postgresql15";
  private static final String UTC = "UTC";
  private static final Set<String> TIME_ZONES = ZoneId.getAvailableZoneIds();

  /** The options of a request without these headers, as libSQL's clients send it. */
  public static final SessionOptions DEFAULT = new SessionOptions(false, Optional.empty());

  public static SessionOptions of(WebExchange exchange) throws HttpException {
    Optional<String> dialect = exchange.header(DIALECT_HEADER);
    Optional<String> timeZone = exchange.header(TIME_ZONE_HEADER);
    if (dialect.isPresent() && !dialect.get().equals(DIALECT)) {
      throw HttpException.badRequest(
          DIALECT_HEADER
              + " must be "
              + DIALECT
              + ", or be left out: the database decides its SQL");
    }
    if (timeZone.isPresent() && !isTimeZone(timeZone.get())) {
      throw HttpException.badRequest(
          TIME_ZONE_HEADER + " must be the name of a time zone, such as Europe/Berlin or UTC");
    }
    return new SessionOptions(dialect.isPresent(), timeZone);
  }

  /** Whether this is a zone's name. Offsets are not, since SQL reads their sign in two ways. */
  public static boolean isTimeZone(String name) {
    return TIME_ZONES.contains(name);
  }

  /** Adds the driver's properties for these options. */
  void addTo(Properties properties) {
    properties.setProperty("options", "-c TimeZone=" + timeZone.orElse(UTC));
    if (namesDialect) {
      properties.setProperty("dialect", DIALECT);
      // Otherwise the dialect would switch an empty database to the standard mode.
      properties.setProperty("sqlMode", "any");
    }
  }
}
