package dev.lockstep.sql.runtime.stored;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings made with {@code ALTER DATABASE SET name = value}. Like CREATE USER, that statement
 * is translated to an INSERT into an internal table. Settings are therefore replicated,
 * transactional, and part of every copy of the database. The first such statement creates the
 * table.
 *
 * <p>Two settings guard the data and the programs of an upgraded database: {@link
 * #DEFAULT_ISOLATION} and {@link #TIMESTAMPS}. A new database stores both, so their absence means
 * "upgraded", however an old file comes back.
 *
 * @param values by name, in lower case; a setting that was never set is missing
 * @param hasUtcTimestamps whether timestamp columns may hold values that were stored in UTC, and
 *     that a client in another zone would take for local times
 */
public record DatabaseSettings(Map<String, String> values, boolean hasUtcTimestamps) {

  /**
   * How long a node may be silent before its additional databases get another copy: {@code off}, or
   * seconds. It is stored in the first database, but describes the cluster, so no restore changes
   * it.
   */
  public static final String REPLACE_COPIES_AFTER = "replace_copies_after";

  public static final String DEFAULT_ISOLATION = "default_transaction_isolation";
  public static final String READ_COMMITTED = "read committed";
  public static final String SERIALIZABLE = "serializable";

  public static final String TIMESTAMPS = "timestamps";
  public static final String LOCAL = "local";
  public static final String UTC = "utc";

  private static final Duration REPLACE_COPIES_OF_NEW_CLUSTER = Duration.ofMinutes(10);
  private static final Pattern TIME = Pattern.compile("([1-9][0-9]{0,8}) ?(s|min|h|d)?");
  private static final Map<String, Integer> SECONDS_OF_UNIT =
      Map.of("s", 1, "min", 60, "h", 3_600, "d", 86_400);

  public static final String TABLE = InternalTables.PREFIX + "setting";
  private static final String STORE = "INSERT OR REPLACE INTO " + TABLE + " VALUES ";
  private static final String AUTO_ANALYZE = "auto_analyze";
  private static final String CASCADING_DROP = "cascading_drop";
  private static final String CONFIRM_ALL_WRITES = "confirm_all_writes";
  private static final String SQL_MODE = "sql_mode";
  private static final String STANDARD = "standard";

  /** The values that each setting can have. */
  private static final Map<String, List<String>> CHOICES =
      Map.of(
          AUTO_ANALYZE,
          List.of("on", "off"),
          CONFIRM_ALL_WRITES,
          List.of("on", "off"),
          CASCADING_DROP,
          List.of("on", "off"),
          SQL_MODE,
          List.of(STANDARD),
          DEFAULT_ISOLATION,
          List.of(READ_COMMITTED, SERIALIZABLE),
          TIMESTAMPS,
          List.of(LOCAL, UTC));

  /** Finds a column of timestamps, or of their arrays or ranges. Virtual tables have no types. */
  private static final String ANY_TIMESTAMP_COLUMN =
      """
      SELECT 1 FROM main.sqlite_schema AS t, temp.pragma_table_xinfo(t.name, 'main') AS c
      WHERE t.type = 'table' AND t.rootpage > 0 AND t.name NOT GLOB 'sqlite_*'
        AND (c.type LIKE '%TIMESTAMP%' OR c.type LIKE '%DATETIME%'
          OR c.type LIKE '%TSRANGE%' OR c.type LIKE '%TSTZRANGE%')
      LIMIT 1
      """;

  public DatabaseSettings {
    values = Map.copyOf(values);
  }

  /** Whether the leader keeps the planner's statistics current. */
  public boolean autoAnalyze() {
    return values.getOrDefault(AUTO_ANALYZE, standardMode() ? "on" : "off").equals("on");
  }

  /** Whether DROP TABLE may change other tables through their foreign keys. */
  public boolean cascadingDrop() {
    return values.getOrDefault(CASCADING_DROP, "on").equals("on");
  }

  /** Whether a majority must have the same result for every write, and not only a doubtful one. */
  public boolean confirmAllWrites() {
    return "on".equals(values.get(CONFIRM_ALL_WRITES));
  }

  public boolean standardMode() {
    return STANDARD.equals(values.get(SQL_MODE));
  }

  /** Returns the isolation level of a client that names none, as PostgreSQL spells it. */
  public String defaultIsolation() {
    return values.getOrDefault(DEFAULT_ISOLATION, SERIALIZABLE);
  }

  /** Returns the effective values of the settings that a client acts on. */
  public Map<String, String> forClients() {
    return Map.of(
        DEFAULT_ISOLATION, defaultIsolation(), TIMESTAMPS, hasUtcTimestamps() ? UTC : LOCAL);
  }

  /** Returns how long a node may be silent before its copies are replaced; empty for ever. */
  public Optional<Duration> replaceCopiesAfter() {
    return Optional.ofNullable(values.get(REPLACE_COPIES_AFTER))
        .filter(value -> !value.equals("off"))
        .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)));
  }

  /** Reads the settings from the database through the given connection. */
  public static DatabaseSettings read(Connection connection) throws SQLException {
    Map<String, String> values = stored(connection);
    boolean isStandard = SqlMode.isStandard(connection);
    if (isStandard) {
      values.put(SQL_MODE, STANDARD);
    }
    return new DatabaseSettings(
        values,
        isStandard
            && !LOCAL.equals(values.get(TIMESTAMPS))
            && findsRow(connection, ANY_TIMESTAMP_COLUMN));
  }

  private static Map<String, String> stored(Connection connection) throws SQLException {
    Map<String, String> values = new HashMap<>();
    if (findsRow(connection, "SELECT 1 FROM sqlite_schema WHERE name = '" + TABLE + "'")) {
      try (Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery("SELECT name, value FROM " + TABLE)) {
        while (row.next()) {
          values.put(row.getString(1), row.getString(2));
        }
      }
    }
    return values;
  }

  private static boolean findsRow(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next();
    }
  }

  /** Whether the SQL was generated from ALTER DATABASE. */
  public static boolean isChange(String sql) {
    return sql.startsWith(STORE);
  }

  /**
   * Whether the SQL is the internal INSERT to which {@code ALTER DATABASE SET sql_mode = standard}
   * is translated.
   */
  public static boolean isSwitch(String sql) {
    return changes(sql, SQL_MODE);
  }

  private static boolean changes(String sql, String name) {
    return sql.startsWith(STORE + "('" + name + "'");
  }

  /** Whether a {@linkplain #isChange change} has a meaning only in the standard mode. */
  public static boolean isOfGuard(String change) {
    return changes(change, DEFAULT_ISOLATION) || changes(change, TIMESTAMPS);
  }

  /**
   * Creates the settings table if it is missing. Call before running an ALTER DATABASE statement,
   * in the same transaction.
   */
  public static void createTable(InternalTables.Writer writer) throws SQLException {
    writer.createInternalTable(
        "CREATE TABLE IF NOT EXISTS "
            + TABLE
            + "(name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID");
  }

  /** Returns the format that a {@linkplain #isChange change} needs. */
  public static int formatOf(String change) {
    return isOfGuard(change) ? FirstFormat.UPGRADE_GUARDS : FirstFormat.DATABASE_SETTINGS;
  }

  /** Whether a {@linkplain #isChange change} has a meaning only in a cluster's first database. */
  public static boolean isOfCluster(String change) {
    return changes(change, REPLACE_COPIES_AFTER);
  }

  /** Stores what a new cluster has, unlike an upgraded one, unless somebody has chosen already. */
  public static void storeDefaultsOfNewCluster(InternalTables.Writer writer) throws SQLException {
    createTable(writer);
    storeIfAbsent(
        writer, REPLACE_COPIES_AFTER, String.valueOf(REPLACE_COPIES_OF_NEW_CLUSTER.toSeconds()));
  }

  /**
   * Stores what a database gets that enters the standard mode without tables, unless somebody has
   * chosen otherwise. Call before a {@linkplain #isSwitch switch} runs.
   */
  public static void storeDefaultsIfNew(InternalTables.Writer writer, int format)
      throws SQLException {
    createTable(writer);
    storeIfNew(writer, CASCADING_DROP, "off");
    if (format >= FirstFormat.UPGRADE_GUARDS) {
      storeIfNew(writer, DEFAULT_ISOLATION, READ_COMMITTED);
      confirmUnusedTimestamps(writer);
    }
  }

  private static void storeIfNew(InternalTables.Writer writer, String name, String value)
      throws SQLException {
    writer.execute(
        ("INSERT OR IGNORE INTO %1$s SELECT '%2$s', '%3$s' WHERE NOT EXISTS (SELECT 1 FROM %1$s"
                + " WHERE name = '%4$s') AND NOT EXISTS (SELECT 1 FROM sqlite_schema WHERE type ="
                + " 'table' AND name NOT GLOB 'sqlite_*')")
            .formatted(TABLE, name, value, SQL_MODE));
  }

  /**
   * Stores {@code timestamps = local} in an upgraded database that has no timestamp columns. Call
   * before definitions run, so that the columns which they add do not count as old ones.
   */
  public static void confirmUnusedTimestamps(InternalTables.Writer writer) throws SQLException {
    Connection connection = writer.connection();
    if (!stored(connection).containsKey(TIMESTAMPS)
        && !findsRow(connection, ANY_TIMESTAMP_COLUMN)) {
      createTable(writer);
      storeIfAbsent(writer, TIMESTAMPS, LOCAL);
    }
  }

  private static void storeIfAbsent(InternalTables.Writer writer, String name, String value)
      throws SQLException {
    writer.execute("INSERT OR IGNORE INTO %s VALUES ('%s', '%s')".formatted(TABLE, name, value));
  }

  /** Returns the value that {@code ALTER DATABASE RESET name} stores. */
  public static String defaultOf(String name) throws StatementException {
    if (!name.equals(DEFAULT_ISOLATION)) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "only " + DEFAULT_ISOLATION + " can be reset; write ALTER DATABASE SET name = value");
    }
    return READ_COMMITTED;
  }

  /** Returns the SQL that stores a setting, whose name and value are in lower case. */
  public static String change(String name, String value) throws StatementException {
    if (name.equals(REPLACE_COPIES_AFTER)) {
      return STORE + "('" + name + "', '" + secondsOrOff(name, value) + "')";
    }
    List<String> choices = CHOICES.get(name);
    if (choices == null) {
      Set<String> names = new TreeSet<>(CHOICES.keySet());
      names.add(REPLACE_COPIES_AFTER);
      throw Refusal.of(
          SqlState.UNDEFINED_OBJECT, "no such setting: " + name + "; there are " + names);
    }
    if (name.equals(SQL_MODE) && !value.equals(STANDARD)) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "sql_mode can only be set to standard, and cannot be switched back");
    }
    if (!choices.contains(value)) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE,
          name + " can be " + String.join(" or ", choices) + ", not " + value);
    }
    return STORE + "('" + name + "', '" + value + "')";
  }

  private static String secondsOrOff(String name, String value) throws StatementException {
    if (value.equals("off")) {
      return value;
    }
    Matcher time = TIME.matcher(value);
    if (!time.matches()) {
      throw Refusal.of(
          SqlState.INVALID_PARAMETER_VALUE,
          name + " can be off, or a time such as '90s', '10min', '2h' or '1d', not " + value);
    }
    String unit = time.group(2) == null ? "s" : time.group(2);
    return String.valueOf(Long.parseLong(time.group(1)) * SECONDS_OF_UNIT.get(unit));
  }
}
