package dev.lockstep.kafka;

import static org.apache.kafka.common.config.ConfigDef.Importance.HIGH;
import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;
import static org.apache.kafka.common.config.ConfigDef.NO_DEFAULT_VALUE;

import dev.lockstep.jdbc.Driver;
import java.net.URL;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef.ValidString;
import org.apache.kafka.common.config.ConfigException;

/** The connector's settings, under Debezium's names where Debezium has the same setting. */
final class SourceConfig extends AbstractConfig {
  private static final String URL = "database.url";
  private static final String USER = "database.user";
  private static final String PASSWORD = "database.password";
  private static final String FEED = "feed";
  private static final String TOPIC_PREFIX = "topic.prefix";
  private static final String SNAPSHOT_MODE = "snapshot.mode";
  private static final String SKIPPED_OPERATIONS = "skipped.operations";
  private static final String BATCH_SIZE = "max.batch.size";
  private static final String HEARTBEAT_INTERVAL = "heartbeat.interval.ms";
  private static final String RECORD_FORMAT = "record.format";
  private static final String INTEGERS = "column.integers";
  private static final String DEFAULTS = "column.defaults";
  static final String EXCLUDED_COLUMNS = "column.exclude.list";

  static final ConfigDef DEFINITION =
      new ConfigDef()
          .define(
              URL,
              Type.STRING,
              NO_DEFAULT_VALUE,
              matching("jdbc:lockstep:.+"),
              HIGH,
              "The JDBC URL.")
          .define(USER, Type.STRING, null, HIGH, "A user who may read the feed and its tables.")
          .define(PASSWORD, Type.PASSWORD, null, HIGH, "The user's password.")
          .define(FEED, Type.STRING, NO_DEFAULT_VALUE, matching(".+"), HIGH, "The feed's name.")
          .define(
              TOPIC_PREFIX,
              Type.STRING,
              NO_DEFAULT_VALUE,
              matching("[\\w.-]+"),
              HIGH,
              "Rows go to the topic PREFIX.TABLE, and notices to the topic PREFIX.")
          .define(
              SNAPSHOT_MODE,
              Type.STRING,
              "initial",
              ValidString.in("initial", "no_data"),
              LOW,
              "Whether a new connector first copies the existing rows.")
          .define(
              SKIPPED_OPERATIONS,
              Type.STRING,
              "auto",
              ValidString.in("auto", "none", "t"),
              LOW,
              "With t, a truncation is only a notice. With none, it is always sent.")
          .define(
              RECORD_FORMAT,
              Type.STRING,
              "auto",
              ValidString.in("auto", "1", "2"),
              LOW,
              "The version of the schemas. With auto, a connector keeps its version, and a new one"
                  + " takes 2.")
          .define(
              INTEGERS,
              Type.STRING,
              "declared",
              ValidString.in("declared", "int64"),
              LOW,
              "With int64, a sink needs no change when an INTEGER becomes a BIGINT.")
          .define(
              DEFAULTS,
              Type.STRING,
              "not_null",
              ValidString.in("not_null", "all"),
              LOW,
              "The columns whose defaults are sent. With all, converters must not replace null by"
                  + " the default.")
          .define(
              EXCLUDED_COLUMNS,
              Type.LIST,
              "",
              SourceConfig::checkPatterns,
              LOW,
              "Regular expressions for the TABLE.COLUMN names to leave out of values.")
          .define(BATCH_SIZE, Type.INT, 1_000, Range.atLeast(1), LOW, "The rows read at once.")
          .define(
              HEARTBEAT_INTERVAL,
              Type.INT,
              60_000,
              Range.atLeast(1),
              LOW,
              "The least time between two heartbeats, which store a new position.");

  SourceConfig(Map<String, String> settings) {
    // The settings are not logged, because the URL may contain a password.
    super(DEFINITION, settings, /* doLog= */ false);
  }

  private static ConfigDef.Validator matching(String pattern) {
    return (name, value) -> {
      if (!(value instanceof String text && text.matches(pattern))) {
        throw new ConfigException(name + " must match " + pattern);
      }
    };
  }

  private static void checkPatterns(String name, Object value) {
    if (!(value instanceof List<?> patterns)) {
      throw new ConfigException(name + " must be a list");
    }
    try {
      patterns.forEach(pattern -> Pattern.compile(pattern.toString()));
    } catch (IllegalArgumentException e) {
      throw new ConfigException(name, value, e.getMessage());
    }
  }

  /**
   * Opens a read-only connection. Calls the driver directly, because DriverManager may not find a
   * driver that is loaded as part of a Kafka Connect plug-in.
   */
  Connection connect() throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("ApplicationName", "lockstep-kafka");
    properties.setProperty("readOnly", "true");
    // Records must not depend on the worker's time zone, nor on that of an application's URL.
    properties.setProperty("options", "-c TimeZone=UTC");
    if (getString(USER) != null) {
      properties.setProperty("user", getString(USER));
    }
    if (getPassword(PASSWORD) != null) {
      properties.setProperty("password", getPassword(PASSWORD).value());
    }
    return new Driver().connect(getString(URL), properties);
  }

  String feed() {
    return getString(FEED);
  }

  /** The key under which Kafka Connect stores the offset. */
  Map<String, String> sourcePartition() {
    return Map.of(FEED, feed());
  }

  String topicPrefix() {
    return getString(TOPIC_PREFIX);
  }

  boolean copiesRows() {
    return getString(SNAPSHOT_MODE).equals("initial");
  }

  /** Returns the configured format, or else the given one. */
  RecordFormat recordFormat(RecordFormat otherwise) {
    String format = getString(RECORD_FORMAT);
    return format.equals("auto") ? otherwise : RecordFormat.of(Integer.parseInt(format));
  }

  String skippedOperations() {
    return getString(SKIPPED_OPERATIONS);
  }

  boolean sendsInt32() {
    return getString(INTEGERS).equals("declared");
  }

  boolean sendsDefaultOf(SourceColumn column) {
    return column.keyIndex() == 0 && (column.notNull() || getString(DEFAULTS).equals("all"));
  }

  boolean excludes(String table, String column) {
    return getList(EXCLUDED_COLUMNS).stream()
        .anyMatch(pattern -> (table + "." + column).matches("(?i)" + pattern));
  }

  int batchSize() {
    return getInt(BATCH_SIZE);
  }

  Duration heartbeatInterval() {
    return Duration.ofMillis(getInt(HEARTBEAT_INTERVAL));
  }
}
