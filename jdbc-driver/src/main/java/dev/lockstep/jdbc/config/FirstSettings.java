package dev.lockstep.jdbc.config;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.ZoneNames;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;

/** The settings of a new session that a node cannot know. */
public final class FirstSettings {
  public static final String ISOLATION = "transaction_isolation";
  public static final String DEFAULT_ISOLATION = "default_transaction_isolation";

  private FirstSettings() {}

  /**
   * Adds the settings to the properties of a greeting.
   *
   * @param zone the session's first zone, or null if it has none
   */
  static void addTo(Map<String, String> properties, ConnectionSettings settings, ZoneId zone) {
    Map<String, String> first = new HashMap<>();
    if (!settings.get(ConnectionProperty.APPLICATION_NAME).isEmpty()) {
      first.put("application_name", settings.get(ConnectionProperty.APPLICATION_NAME));
    }
    if (zone != null) {
      first.put(SessionSettings.TIME_ZONE, ZoneNames.of(zone));
    }
    if (!settings.searchPath().isEmpty()) {
      first.put(SessionSettings.SEARCH_PATH, settings.searchPath());
    }
    if (settings.get(ConnectionProperty.REAL_SCHEMAS)) {
      first.put(SessionSettings.REAL_SCHEMAS, "on");
    }
    if (settings.get(ConnectionProperty.LITERAL_FLOATS)) {
      first.put(SessionSettings.LITERAL_FLOATS, "on");
    }
    if (settings.get(ConnectionProperty.LONG_QUOTIENTS)) {
      first.put(SessionSettings.LONG_QUOTIENTS, "on");
    }
    if (settings.get(ConnectionProperty.NUMERIC_OIDS)) {
      first.put(SessionSettings.NUMERIC_OIDS, "on");
    }
    if (settings.get(ConnectionProperty.ISOLATION).orElse(null) == Isolation.READ_COMMITTED) {
      first.put(ISOLATION, Isolation.READ_COMMITTED.sqlName());
      first.put(DEFAULT_ISOLATION, Isolation.READ_COMMITTED.sqlName());
    }
    first.forEach((name, value) -> properties.put(SessionSettings.PROPERTY_PREFIX + name, value));
  }
}
