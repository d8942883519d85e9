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
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerPush;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.protocol.TransactionParameters;
import dev.lockstep.protocol.ZoneNames;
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

/**
 * The parsed configuration of a connection: nodes, database and properties. What the properties
 * mean depends on the database, so the settings hold for one value of {@link DatabaseTraits}.
 */
public final class ConnectionSettings {
  private static final String MILLIS = "Millis";

  /** The defaults that differ in a database of SQLite's kind. */
  private static final Map<ConnectionProperty<?>, String> SQLITE_DEFAULTS =
      Map.of(
          ConnectionProperty.ISOLATION, "alwaysSerializable",
          ConnectionProperty.CERTIFY_QUERIES, "true",
          ConnectionProperty.AUTOSAVE, "always",
          ConnectionProperty.TRANSACTION_TIMEOUT, "10m",
          ConnectionProperty.DATABASE_PRODUCT_NAME, "SQLite");

  /**
   * The defaults that differ where the database's default level is SERIALIZABLE. Its programs were
   * written for 0.5.0, which also certifies their transactions at READ COMMITTED.
   */
  private static final Map<ConnectionProperty<?>, String> SERIALIZABLE_DEFAULTS =
      Map.of(
          ConnectionProperty.ISOLATION, "serializable",
          ConnectionProperty.CERTIFY_QUERIES, "true");

  /** The properties that can have no effect in a database of PostgreSQL's kind. */
  private static final List<ConnectionProperty<?>> ONLY_FOR_SQLITE =
      List.of(ConnectionProperty.LOCAL_TIME, ConnectionProperty.TYPE_NAMES);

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

  private final DatabaseTraits traits;

  /** The properties as the application has given them. */
  private final List<GivenProperty> given;

  /** The name of the session's first time zone. */
  private String zoneName = ZoneNames.of(ZoneId.systemDefault());

  private boolean namesDialect;

  /** Why the properties do not suit PostgreSQL's kind, or null. */
  private SQLException refusal;

  public ConnectionSettings(String url, List<NodeAddress> nodes, String database) {
    this(url, nodes, database, null, DatabaseTraits.POSTGRESQL, List.of());
  }

  /** Creates the settings for an embedded node, which runs in this process. */
  ConnectionSettings(String url, String place) {
    this(url, List.of(), "", place, DatabaseTraits.POSTGRESQL, List.of());
  }

  private ConnectionSettings(
      String url,
      List<NodeAddress> nodes,
      String database,
      String place,
      DatabaseTraits traits,
      List<GivenProperty> given) {
    this.url = url;
    this.nodes = List.copyOf(nodes);
    this.database = database;
    this.place = place;
    this.traits = traits;
    this.given = List.copyOf(given);
  }

  /** Returns the settings with just these properties, for the kind that they ask for. */
  ConnectionSettings with(List<GivenProperty> properties) throws SQLException {
    ConnectionSettings settings = with(properties, DatabaseTraits.POSTGRESQL);
    if (settings.get(ConnectionProperty.SQL_MODE) != SqlMode.SQLITE) {
      return settings;
    } else if (settings.namesDialect) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "sqlMode=sqlite contradicts the URL's dialect, which asks for PostgreSQL's kind");
    }
    return with(properties, DatabaseTraits.SQLITE);
  }

  /**
   * Returns what the same properties mean for another database.
   *
   * @throws SQLException if its kind lacks one of them
   */
  public ConnectionSettings forDatabase(DatabaseTraits other) throws SQLException {
    return other.equals(traits) ? this : with(given, other);
  }

  private ConnectionSettings with(List<GivenProperty> properties, DatabaseTraits expected)
      throws SQLException {
    ConnectionSettings settings =
        new ConnectionSettings(url, nodes, database, place, expected, properties);
    GivenProperty.applyAll(properties, settings);
    return settings;
  }

  /**
   * Returns whether the name is a property of this driver, or a recognized property of another
   * driver such as sqlite-jdbc.
   */
  static boolean isProperty(String name) {
    return ConnectionProperty.named(name) != null
        || ConnectionProperty.named(withoutMillis(name)) != null
        || RetiredProperties.isKnown(name)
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
  void set(String name, String text) throws SQLException {
    RetiredProperties.checkFlag(this, name, text);
    ConnectionProperty<?> property = ConnectionProperty.named(name);
    String value = text;
    if (property == null && name.endsWith(MILLIS)) {
      // Every duration can also be given in milliseconds, with the suffix "Millis" on its name.
      property = ConnectionProperty.named(withoutMillis(name));
      value = text + "ms";
    }
    if (property == null
        && (RetiredProperties.isKnown(name) || ForeignProperties.take(this, name, text))) {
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

  /** Whether these settings are for a database of PostgreSQL's kind. */
  public boolean isStandardMode() {
    return traits.isStandardMode();
  }

  /** Returns the kind that the database must have. */
  public SqlMode requiredMode() {
    return namesDialect ? SqlMode.STANDARD : get(ConnectionProperty.SQL_MODE);
  }

  /** Whether the URL names PostgreSQL's dialect, and so expects a new database's behaviour. */
  public boolean namesDialect() {
    return namesDialect;
  }

  void nameDialect() {
    namesDialect = true;
  }

  /** Records an error for {@link #checkKind}, since the database may yet be of SQLite's kind. */
  void refuseInStandardMode(SQLException error) {
    refusal = error;
  }

  /** Refuses the properties that the database's kind cannot honor. Call once the kind is known. */
  public void checkKind() throws SQLException {
    if (!isStandardMode()) {
      return;
    } else if (refusal != null) {
      throw refusal;
    } else if (!momentFormat().suitsStandardMode()) {
      throw DriverSqlState.WRONG_SQL_MODE.exception(SqlModes.NEEDS_UTC);
    }
    for (ConnectionProperty<?> property : ONLY_FOR_SQLITE) {
      if (!namesDialect && !get(property).equals(property.defaultValue())) {
        throw DriverSqlState.WRONG_SQL_MODE.exception(
            "the property "
                + property.name()
                + " is for a database of SQLite's kind, and this one is of PostgreSQL's: remove"
                + " it");
      }
    }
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
    String ofDatabase = defaultsOfDatabase().get(property);
    return ofDatabase == null ? property.defaultValue() : property.parse(ofDatabase);
  }

  private Map<ConnectionProperty<?>, String> defaultsOfDatabase() {
    if (!isStandardMode()) {
      return SQLITE_DEFAULTS;
    }
    return traits.defaultIsolation() == Isolation.SERIALIZABLE && !namesDialect
        ? SERIALIZABLE_DEFAULTS
        : Map.of();
  }

  /** Returns the property's unparsed value, or its default if it was not set. */
  public String text(ConnectionProperty<?> property) {
    return texts.getOrDefault(
        property.name(), defaultsOfDatabase().getOrDefault(property, property.defaultText()));
  }

  /** Returns the zone with which a session of PostgreSQL's kind begins, or null in SQLite's. */
  public ZoneId firstZone() {
    return isStandardMode() ? ZoneNames.zoneOf(zoneName) : null;
  }

  String firstZoneName() {
    return zoneName;
  }

  void setFirstZone(String name) {
    zoneName = name;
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
    if (isStandardMode()) {
      return ZoneOffsets.ofAllYears(firstZone());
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
        isStandardMode(),
        false);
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
    List<NodeAddress> seeds = nodes;
    String name = database;
    ScramPassword nodeSecret = null;
    if (place != null) {
      EmbeddedNodes.Address address = Embedded.open(place, requiredMode() == SqlMode.SQLITE);
      seeds = List.of(new NodeAddress(address.host(), address.port()));
      name = database().isEmpty() ? address.database() : database();
      nodeSecret = Embedded.password(address);
    }
    return new ClientOptions(
        seeds,
        checkLength("database", name),
        checkLength("user", get(ConnectionProperty.USER)),
        credentials(nodeSecret),
        greeting(),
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
        isStandardMode() || get(ConnectionProperty.REQUIRE_ROLLBACK),
        get(ConnectionProperty.FAILOVER_SCRIPT_SIZE_MAX));
  }

  /** Whether a connection that was opened with the other settings can go on with these. */
  public boolean connectsLike(ConnectionSettings other) {
    return isStandardMode() == other.isStandardMode()
        && get(ConnectionProperty.ISOLATION).equals(other.get(ConnectionProperty.ISOLATION))
        && get(ConnectionProperty.CERTIFY_QUERIES)
            .equals(other.get(ConnectionProperty.CERTIFY_QUERIES));
  }

  /** Returns the properties of the message {@code Hello}. */
  private Map<String, String> greeting() throws SQLException {
    Map<String, String> properties = new HashMap<>();
    properties.put("driver", DriverVersion.NAME + " " + DriverVersion.TEXT);
    properties.put(SqlModes.SUPPORTS_STANDARD, String.valueOf(momentFormat().suitsStandardMode()));
    String application = get(ConnectionProperty.APPLICATION_NAME);
    if (!application.isEmpty()) {
      properties.put(ConnectionProperty.APPLICATION_NAME.name(), application);
    }
    FirstSettings.addTo(properties, this);
    ZoneOffsets zone = zoneOffsets();
    if (zone != null) {
      properties.put(ZoneOffsets.PROPERTY, zone.toText());
    }
    String feed = get(ConnectionProperty.REPLICA_FEED);
    if (!feed.isEmpty()) {
      properties.put(ServerPush.FeedMoved.PROPERTY, checkLength("feed", feed));
    }
    return properties;
  }

  private ReadConsistency readConsistency() {
    return get(ConnectionProperty.REPLICA).isEmpty() || isSet(ConnectionProperty.READ_CONSISTENCY)
        ? get(ConnectionProperty.READ_CONSISTENCY)
        : ReadConsistency.PROCESS;
  }

  /** Returns settings for the same database, with the properties {@code kept} and {@code added}. */
  public ConnectionSettings withOnly(List<ConnectionProperty<?>> kept, Map<String, String> added)
      throws SQLException {
    List<GivenProperty> properties = new ArrayList<>();
    kept.stream()
        .filter(this::isSet)
        .forEach(property -> properties.add(new GivenProperty(property.name(), text(property))));
    added.forEach((name, value) -> properties.add(new GivenProperty(name, value)));
    return with(properties, traits);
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
