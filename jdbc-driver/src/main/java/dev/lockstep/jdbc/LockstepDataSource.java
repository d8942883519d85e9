package dev.lockstep.jdbc;

import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.config.ConnectionUrl;
import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.link.NodeAddress;
import dev.lockstep.jdbc.result.SelfWrapper;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.ConnectionBuilder;
import java.sql.SQLException;
import java.sql.ShardingKeyBuilder;
import java.sql.Wrapper;
import java.util.Properties;
import java.util.logging.Logger;
import javax.sql.ConnectionPoolDataSource;
import javax.sql.DataSource;
import javax.sql.PooledConnection;
import javax.sql.PooledConnectionBuilder;

/**
 * A data source configured through bean properties, for pools and containers. Requires either
 * {@link #setUrl} or the server and database names. Configure it from one thread; afterwards any
 * thread may open connections.
 *
 * <p>Also provides {@link PooledConnection}s for pools that use them.
 */
public final class LockstepDataSource implements DataSource, ConnectionPoolDataSource, Wrapper {
  private static final String DEFAULT_SERVER = "localhost";

  private final Properties properties = new Properties();
  private String url;
  private String serverNames = DEFAULT_SERVER;
  private int portNumber = NodeAddress.DEFAULT_PORT;
  private String databaseName = "";
  private int loginTimeoutSeconds;
  private PrintWriter logWriter;

  /** Creates a data source to be configured through its setters. */
  public LockstepDataSource() {}

  /** Creates a data source that connects to the given JDBC URL. */
  public LockstepDataSource(String url) {
    this.url = url;
  }

  @Override
  public Connection getConnection() throws SQLException {
    return connect(properties);
  }

  @Override
  public Connection getConnection(String user, String password) throws SQLException {
    return connect(withUser(user, password));
  }

  @Override
  public PooledConnection getPooledConnection() throws SQLException {
    return new LockstepPooledConnection(connect(properties));
  }

  @Override
  public PooledConnection getPooledConnection(String user, String password) throws SQLException {
    return new LockstepPooledConnection(connect(withUser(user, password)));
  }

  @Override
  public ConnectionBuilder createConnectionBuilder() {
    return new ConnectionBuilders.OfConnections(this);
  }

  @Override
  public PooledConnectionBuilder createPooledConnectionBuilder() {
    return new ConnectionBuilders.OfPooledConnections(this);
  }

  /** Always throws, because Lockstep has no shards. */
  @Override
  public ShardingKeyBuilder createShardingKeyBuilder() throws SQLException {
    throw DriverSqlState.NOT_SUPPORTED.exception(
        "DataSource.createShardingKeyBuilder is not supported");
  }

  private Properties withUser(String user, String password) {
    Properties own = new Properties();
    own.putAll(properties);
    own.setProperty(ConnectionProperty.USER.name(), user == null ? "" : user);
    own.setProperty(ConnectionProperty.PASSWORD.name(), password == null ? "" : password);
    return own;
  }

  private LockstepConnection connect(Properties with) throws SQLException {
    String target = getUrl();
    if (!ConnectionUrl.isAccepted(target)) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "the data source's URL does not begin with " + ConnectionUrl.PREFIX);
    }
    return Connector.open(ConnectionUrl.parse(target, with), loginTimeoutSeconds * 1_000);
  }

  /** Returns the configured URL, or a URL built from the server and database names. */
  public String getUrl() {
    if (url != null) {
      return url;
    }
    StringBuilder built = new StringBuilder(ConnectionUrl.PREFIX).append("//");
    String separator = "";
    for (String server : serverNames.split(",")) {
      built.append(separator).append(server.strip());
      boolean hasPort = server.indexOf(']') >= 0 ? server.contains("]:") : server.indexOf(':') >= 0;
      if (!hasPort) {
        built.append(':').append(portNumber);
      }
      separator = ",";
    }
    return built
        .append('/')
        .append(databaseName.replace("%", "%25").replace("?", "%3F"))
        .toString();
  }

  public void setUrl(String value) {
    url = value;
  }

  /** The same as {@link #setUrl}: some pools know the property by this name. */
  public void setURL(String value) {
    setUrl(value);
  }

  public String getServerName() {
    return serverNames;
  }

  /**
   * Sets the nodes to connect to.
   *
   * @param value comma-separated hosts, each with an optional port; null for the default, localhost
   */
  public void setServerName(String value) {
    serverNames = value == null ? DEFAULT_SERVER : value;
  }

  public int getPortNumber() {
    return portNumber;
  }

  /** Sets the port to use for server names that do not include a port. */
  public void setPortNumber(int value) {
    portNumber = value;
  }

  public String getDatabaseName() {
    return databaseName;
  }

  public void setDatabaseName(String value) {
    databaseName = value == null ? "" : value;
  }

  public String getUser() {
    return properties.getProperty(ConnectionProperty.USER.name());
  }

  public void setUser(String value) {
    set(ConnectionProperty.USER, value);
  }

  public void setPassword(String value) {
    set(ConnectionProperty.PASSWORD, value);
  }

  public void setSslMode(String value) {
    set(ConnectionProperty.SSL_MODE, value);
  }

  public void setSslRootCert(String value) {
    set(ConnectionProperty.SSL_ROOT_CERT, value);
  }

  public void setLoadBalanceHosts(boolean value) {
    set(ConnectionProperty.LOAD_BALANCE_HOSTS, Boolean.toString(value));
  }

  public void setTcpKeepAlive(boolean value) {
    set(ConnectionProperty.TCP_KEEP_ALIVE, Boolean.toString(value));
  }

  public void setConnectTimeout(String value) {
    set(ConnectionProperty.CONNECT_TIMEOUT, value);
  }

  public void setSocketTimeout(String value) {
    set(ConnectionProperty.SOCKET_TIMEOUT, value);
  }

  public void setFailoverTimeout(String value) {
    set(ConnectionProperty.FAILOVER_TIMEOUT, value);
  }

  public void setReadConsistency(String value) {
    set(ConnectionProperty.READ_CONSISTENCY, value);
  }

  public void setMaxStaleness(String value) {
    set(ConnectionProperty.MAX_STALENESS, value);
  }

  public void setIsolation(String value) {
    set(ConnectionProperty.ISOLATION, value);
  }

  public void setTransactionMode(String value) {
    set(ConnectionProperty.TRANSACTION_MODE, value);
  }

  public void setTransactionTimeout(String value) {
    set(ConnectionProperty.TRANSACTION_TIMEOUT, value);
  }

  public void setTransactionIdleTimeout(String value) {
    set(ConnectionProperty.TRANSACTION_IDLE_TIMEOUT, value);
  }

  public void setTransactionTurnTimeout(String value) {
    set(ConnectionProperty.TRANSACTION_TURN_TIMEOUT, value);
  }

  public void setTransactionStepsMax(String value) {
    set(ConnectionProperty.TRANSACTION_STEPS_MAX, value);
  }

  public void setTransactionScriptSizeMax(String value) {
    set(ConnectionProperty.TRANSACTION_SCRIPT_SIZE_MAX, value);
  }

  public void setTransactionResultSizeMax(String value) {
    set(ConnectionProperty.TRANSACTION_RESULT_SIZE_MAX, value);
  }

  public void setFailoverScriptSizeMax(String value) {
    set(ConnectionProperty.FAILOVER_SCRIPT_SIZE_MAX, value);
  }

  public void setTargetServerType(String value) {
    set(ConnectionProperty.TARGET_SERVER_TYPE, value);
  }

  public void setDefaultRowFetchSize(int value) {
    set(ConnectionProperty.DEFAULT_ROW_FETCH_SIZE, Integer.toString(value));
  }

  public void setReadOnly(boolean value) {
    set(ConnectionProperty.READ_ONLY, Boolean.toString(value));
  }

  public void setApplicationName(String value) {
    set(ConnectionProperty.APPLICATION_NAME, value);
  }

  public void setDatabaseProductName(String value) {
    set(ConnectionProperty.DATABASE_PRODUCT_NAME, value);
  }

  public void setTimeZone(String value) {
    set(ConnectionProperty.TIME_ZONE, value);
  }

  /**
   * Sets any property by its name; it is checked when a connection is made.
   *
   * @param value null for the property's default
   */
  public void setProperty(String name, String value) {
    if (value == null) {
      properties.remove(name);
    } else {
      properties.setProperty(name, value);
    }
  }

  private void set(ConnectionProperty<?> property, String value) {
    setProperty(property.name(), value);
  }

  @Override
  public int getLoginTimeout() {
    return loginTimeoutSeconds;
  }

  @Override
  public void setLoginTimeout(int seconds) throws SQLException {
    if (seconds < 0 || seconds > Integer.MAX_VALUE / 1_000) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("login timeout of " + seconds + " s");
    }
    loginTimeoutSeconds = seconds;
  }

  @Override
  public PrintWriter getLogWriter() {
    return logWriter;
  }

  /** Stores the writer but never uses it. The driver logs through java.util.logging. */
  @Override
  public void setLogWriter(PrintWriter writer) {
    logWriter = writer;
  }

  @Override
  public Logger getParentLogger() {
    return DriverLog.LOGGER;
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    return SelfWrapper.cast(this, type);
  }

  @Override
  public boolean isWrapperFor(Class<?> type) {
    return type != null && type.isInstance(this);
  }
}
