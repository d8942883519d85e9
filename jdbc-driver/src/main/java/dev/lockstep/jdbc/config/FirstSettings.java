package dev.lockstep.jdbc.config;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.SessionSettings;
import java.util.HashMap;
import java.util.Map;

/** The settings of a new session that a node cannot know. */
public final class FirstSettings {
  public static final String ISOLATION = "transaction_isolation";
  public static final String DEFAULT_ISOLATION = "default_transaction_isolation";

  /** A node of 0.5.0 speaks PostgreSQL's SQL only to a greeting with these properties. */
  private static final Map<String, String> FOR_PROTOCOL_6 =
      Map.of(
          "dialect", "postgresql",
          "setting.lockstep.real_schemas", "on",
          "setting.lockstep.literal_floats", "on",
          "setting.lockstep.long_quotients", "on",
          "setting.lockstep.numeric_oids", "on");

  private FirstSettings() {}

  /** Adds the settings to the properties of a greeting. */
  static void addTo(Map<String, String> properties, ConnectionSettings settings) {
    Map<String, String> first = new HashMap<>();
    if (!settings.get(ConnectionProperty.APPLICATION_NAME).isEmpty()) {
      first.put("application_name", settings.get(ConnectionProperty.APPLICATION_NAME));
    }
    if (settings.isStandardMode()) {
      properties.putAll(FOR_PROTOCOL_6);
      first.put(SessionSettings.TIME_ZONE, settings.firstZoneName());
    }
    if (!settings.searchPath().isEmpty()) {
      first.put(SessionSettings.SEARCH_PATH, settings.searchPath());
    }
    if (settings.get(ConnectionProperty.ISOLATION).orElse(null) == Isolation.READ_COMMITTED) {
      first.put(ISOLATION, Isolation.READ_COMMITTED.sqlName());
      first.put(DEFAULT_ISOLATION, Isolation.READ_COMMITTED.sqlName());
    }
    first.forEach((name, value) -> properties.put(SessionSettings.PROPERTY_PREFIX + name, value));
  }
}
