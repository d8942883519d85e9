package dev.lockstep.jdbc.config;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Credentials;
import dev.lockstep.jdbc.link.NodeAddress;
import dev.lockstep.jdbc.link.ReadConsistency;
import dev.lockstep.jdbc.link.SslMode;
import dev.lockstep.jdbc.link.TlsClient;
import dev.lockstep.jdbc.spi.EmbeddedNodes;
import dev.lockstep.jdbc.value.MomentFormat;
import dev.lockstep.protocol.Dialects;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerPush;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.protocol.TransactionParameters;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.protocol.scram.ScramPassword;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The parsed configuration of a connection: nodes, database and properties. */
public final class ConnectionSettings {
  private static final String MILLIS = "Millis";

  /** The defaults that both dialects of PostgreSQL change. */
  private static final Map<ConnectionProperty<?>, String> POSTGRESQL_DEFAULTS =
      Map.ofEntries(
          Map.entry(ConnectionProperty.SQL_MODE, "standard"),
          Map.entry(ConnectionProperty.ISOLATION, "readCommitted"),
          Map.entry(ConnectionProperty.REQUIRE_ROLLBACK, "true"),
          Map.entry(ConnectionProperty.DATABASE_PRODUCT_NAME, "PostgreSQL"));

  /**
   * The further defaults of {@code dialect=postgresql15}, which would break programs that were
   * written for {@code dialect=postgresql}.
   */
  private static final Map<ConnectionProperty<?>, String> POSTGRESQL_15_DEFAULTS =
      Map.ofEntries(
          Map.entry(ConnectionProperty.TRANSACTION_TIMEOUT, "0"),
          Map.entry(ConnectionProperty.AUTOSAVE, "never"),
          Map.entry(ConnectionProperty.PG_CONNECTION, "true"),
          Map.entry(ConnectionProperty.REAL_SCHEMAS, "true"),
          Map.entry(ConnectionProperty.NUMERIC_OIDS, "true"),
          Map.entry(ConnectionProperty.LITERAL_FLOATS, "true"),
          Map.entry(ConnectionProperty.LONG_QUOTIENTS, "true"),
          Map.entry(ConnectionProperty.CERTIFY_QUERIES, "false"));

  private final String url;
  private final List<NodeAddress> nodes;
  private final String database;

  /**
   * The directory or in-memory name of the embedded database, or null if the connection is not
   * embedded.
   */
  private final String place;

  private final Map<String, String> texts = new HashMap<>();
  private final Map<String, Object> values = new HashMap<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final List<String> openingStatements = new ArrayList<>();
  private String searchPath = "";

  public ConnectionSettings(String url, List<NodeAddress> nodes, String database) {
    this.url = url;
    this.nodes = List.copyOf(nodes);
    this.database = database;
    this.place = null;
  }

  /** Creates the settings for an embedded node, which runs in this process. */
  ConnectionSettings(String url, String place) {
    this.url = url;
    this.nodes = List.of();
    this.database = "";
    this.place = place;
  }

  /**
   * Returns whether the name is a property of this driver, or a recognized property of another
   * driver such as sqlite-jdbc.
   */
  static boolean isProperty(String name) {
    return ConnectionProperty.named(name) != null
        || ConnectionProperty.named(withoutMillis(name)) != null
        || ForeignProperties.isKnown(name);
  }

  private static String withoutMillis(String name) {
    return name.endsWith(MILLIS) ? name.substring(0, name.length() - MILLIS.length()) : name;
  }

  /**
   * Sets a property.
   *
   * @throws SQLException if there is no such property or the value is not allowed
   */
  public void set(String name, String text) throws SQLException {
    ConnectionProperty<?> property = ConnectionProperty.named(name);
    String value = text;
    if (property == null && name.endsWith(MILLIS)) {
      // Every duration can also be given in milliseconds, with the suffix "Millis" on its name.
      property = ConnectionProperty.named(withoutMillis(name));
      value = text + "ms";
    }
    if (property == null && ForeignProperties.take(this, name, text)) {
      return;
    }
    if (property == null) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "there is no property '"
              + name
              + "'; was "
              + ConnectionProperty.nearestName(name)
              + " meant?");
    }
    if (place == null
        && property.equals(ConnectionProperty.DATABASE)
        && !value.isEmpty()
        && !value.equals(database)) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "the property database is for embedded nodes; write the name after the nodes, as in"
              + " jdbc:lockstep://host/name");
    }
    try {
      values.put(property.name(), property.parse(value));
      texts.put(property.name(), value);
    } catch (IllegalArgumentException e) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(e.getMessage(), e);
    }
  }

  /** Whether the connection has one of the dialects of PostgreSQL. */
  public boolean isPostgresql() {
    return dialect() != Dialect.LOCKSTEP;
  }

  private Dialect dialect() {
    return (Dialect) values.getOrDefault(ConnectionProperty.DIALECT.name(), Dialect.LOCKSTEP);
  }

  /** Whether the application has given this property a value. */
  public boolean isSet(ConnectionProperty<?> property) {
    return texts.containsKey(property.name());
  }

  @SuppressWarnings("unchecked") // The value came from this property's parser, so it is a T.
  public <T> T get(ConnectionProperty<T> property) {
    Object value = values.get(property.name());
    if (value != null) {
      return (T) value;
    }
    String ofDialect = defaultOfDialect(property);
    return ofDialect == null ? property.defaultValue() : property.parse(ofDialect);
  }

  /** Returns null if the dialect does not change the property's default. */
  private String defaultOfDialect(ConnectionProperty<?> property) {
    return switch (dialect()) {
      case LOCKSTEP -> null;
      case POSTGRESQL -> POSTGRESQL_DEFAULTS.get(property);
      case POSTGRESQL_15 ->
          POSTGRESQL_15_DEFAULTS.getOrDefault(property, POSTGRESQL_DEFAULTS.get(property));
    };
  }

  /** Returns the property's unparsed value, or its default if it was not set. */
  public String text(ConnectionProperty<?> property) {
    String ofDialect = defaultOfDialect(property);
    return texts.getOrDefault(
        property.name(), ofDialect == null ? property.defaultText() : ofDialect);
  }

  /** Returns the schemas of pgjdbc's property {@code currentSchema}, or an empty text. */
  public String searchPath() {
    return searchPath;
  }

  void setSearchPath(String schemas) {
    searchPath = schemas;
  }

  /** Returns the statements with which a session begins. */
  public List<String> openingStatements() {
    return List.copyOf(openingStatements);
  }

  void addOpeningStatement(String sql) {
    openingStatements.add(sql);
  }

  /** Records a warning about an ignored setting, for {@code Connection.getWarnings()}. */
  void warn(String warning) {
    warnings.add(warning);
  }

  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Returns the time zone with which the session begins, or null for UTC. */
  private ZoneOffsets zoneOffsets() {
    if (isPostgresql()) {
      return ZoneOffsets.ofAllYears(ZoneId.systemDefault());
    }
    return get(ConnectionProperty.LOCAL_TIME)
        ? ZoneOffsets.of(get(ConnectionProperty.TIME_ZONE))
        : null;
  }

  /** Returns the format in which this connection stores dates and times. */
  public MomentFormat momentFormat() {
    return new MomentFormat(
        get(ConnectionProperty.TIME_ZONE),
        get(ConnectionProperty.DATE_TIME_FORMAT),
        get(ConnectionProperty.DATE_TIME_PATTERN).orElse(null),
        get(ConnectionProperty.DATE_TIME_OBJECTS),
        isPostgresql());
  }

  /** Returns the database's URL without further properties, which may include a password. */
  public String url() {
    return place == null || database().isEmpty() ? url : url + "?database=" + database();
  }

  public List<NodeAddress> nodes() {
    return nodes;
  }

  /**
   * Returns the directory or in-memory name of the embedded database, or null if the connection is
   * not embedded.
   */
  public String place() {
    return place;
  }

  public String database() {
    return place == null ? database : get(ConnectionProperty.DATABASE);
  }

  /**
   * Builds the client's options, and starts the node if the connection is embedded.
   *
   * @param loginTimeoutMillis the login timeout of the DriverManager or data source, or 0 for none
   */
  public ClientOptions clientOptions(int loginTimeoutMillis) throws SQLException {
    int login =
        loginTimeoutMillis > 0
            ? Math.min(loginTimeoutMillis, get(ConnectionProperty.LOGIN_TIMEOUT))
            : get(ConnectionProperty.LOGIN_TIMEOUT);
    Map<String, String> properties = new HashMap<>();
    properties.put("driver", DriverVersion.NAME + " " + DriverVersion.TEXT);
    properties.put(SqlModes.SUPPORTS_STANDARD, String.valueOf(momentFormat().suitsStandardMode()));
    if (isPostgresql()) {
      properties.put(Dialects.PROPERTY, Dialects.POSTGRESQL);
    }
    String application = get(ConnectionProperty.APPLICATION_NAME);
    if (!application.isEmpty()) {
      properties.put(ConnectionProperty.APPLICATION_NAME.name(), application);
    }
    FirstSettings.addTo(properties, this, isPostgresql() ? ZoneId.systemDefault() : null);
    ZoneOffsets zone = zoneOffsets();
    if (zone != null) {
      properties.put(ZoneOffsets.PROPERTY, zone.toText());
    }
    String feed = get(ConnectionProperty.REPLICA_FEED);
    if (!feed.isEmpty()) {
      properties.put(ServerPush.FeedMoved.PROPERTY, checkLength("feed", feed));
    }
    List<NodeAddress> seeds = nodes;
    String name = database;
    ScramPassword nodeSecret = null;
    if (place != null) {
      EmbeddedNodes.Address address = Embedded.open(place);
      seeds = List.of(new NodeAddress(address.host(), address.port()));
      name = database().isEmpty() ? address.database() : database();
      nodeSecret = Embedded.password(address);
    }
    return new ClientOptions(
        seeds,
        checkLength("database", name),
        checkLength("user", get(ConnectionProperty.USER)),
        credentials(nodeSecret),
        properties,
        get(ConnectionProperty.CONNECT_TIMEOUT),
        login,
        get(ConnectionProperty.SOCKET_TIMEOUT),
        get(ConnectionProperty.FAILOVER_TIMEOUT),
        get(ConnectionProperty.TCP_KEEP_ALIVE),
        get(ConnectionProperty.TARGET_SERVER_TYPE),
        get(ConnectionProperty.LOAD_BALANCE_HOSTS),
        readConsistency(),
        get(ConnectionProperty.MAX_STALENESS),
        new TransactionParameters(
                get(ConnectionProperty.TRANSACTION_MODE),
                get(ConnectionProperty.TRANSACTION_TIMEOUT),
                get(ConnectionProperty.TRANSACTION_IDLE_TIMEOUT),
                get(ConnectionProperty.TRANSACTION_TURN_TIMEOUT),
                get(ConnectionProperty.TRANSACTION_STEPS_MAX),
                get(ConnectionProperty.TRANSACTION_SCRIPT_SIZE_MAX),
                resultBytesMax())
            .certifyingQueries(get(ConnectionProperty.CERTIFY_QUERIES)),
        get(ConnectionProperty.REQUIRE_ROLLBACK),
        get(ConnectionProperty.FAILOVER_SCRIPT_SIZE_MAX));
  }

  private ReadConsistency readConsistency() {
    return get(ConnectionProperty.REPLICA).isEmpty() || isSet(ConnectionProperty.READ_CONSISTENCY)
        ? get(ConnectionProperty.READ_CONSISTENCY)
        : ReadConsistency.PROCESS;
  }

  /**
   * Returns a copy of these settings that keeps only the properties in {@code kept}. All other
   * properties are reset to their defaults.
   */
  public ConnectionSettings withOnly(List<ConnectionProperty<?>> kept) throws SQLException {
    ConnectionSettings copy =
        place == null
            ? new ConnectionSettings(url, nodes, database)
            : new ConnectionSettings(url, place);
    for (ConnectionProperty<?> property : kept) {
      if (isSet(property)) {
        copy.set(property.name(), text(property));
      }
    }
    return copy;
  }

  private int resultBytesMax() {
    int bytes = get(ConnectionProperty.TRANSACTION_RESULT_SIZE_MAX);
    return bytes == 0 ? TransactionParameters.ANY_SIZE : bytes;
  }

  private Credentials credentials(ScramPassword nodeSecret) throws SQLException {
    String rootCertificate = get(ConnectionProperty.SSL_ROOT_CERT);
    SslMode mode =
        rootCertificate.isEmpty() || isSet(ConnectionProperty.SSL_MODE)
            ? get(ConnectionProperty.SSL_MODE)
            : SslMode.VERIFY_FULL;
    return new Credentials(
        new ScramPassword(get(ConnectionProperty.PASSWORD)),
        nodeSecret,
        TlsClient.of(mode, rootCertificate));
  }

  private static String checkLength(String what, String name) throws SQLException {
    // The limit is in bytes, and a Java char takes at most three bytes in UTF-8.
    if (name.length() > Limits.NAME_BYTES_MAX / 3) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "the name of the " + what + " has " + name.length() + " characters");
    }
    return name;
  }
}
