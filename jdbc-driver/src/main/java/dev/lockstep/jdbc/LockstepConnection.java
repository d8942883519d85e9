package dev.lockstep.jdbc;

import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.client.Execution;
import dev.lockstep.jdbc.client.ExecutionRequest;
import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.config.ConnectionSettings;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.LockstepDatabaseMetaData;
import dev.lockstep.jdbc.metadata.PostgresMetaData;
import dev.lockstep.jdbc.result.LockstepArray;
import dev.lockstep.jdbc.result.OwningConnection;
import dev.lockstep.jdbc.result.SelfWrapper;
import dev.lockstep.jdbc.session.ConnectionIsolation;
import dev.lockstep.jdbc.session.ConnectionWarnings;
import dev.lockstep.jdbc.session.SessionTransactions;
import dev.lockstep.jdbc.spi.LocalReplica;
import dev.lockstep.jdbc.text.Escapes;
import dev.lockstep.jdbc.value.MemoryBlob;
import dev.lockstep.jdbc.value.MemoryClob;
import dev.lockstep.jdbc.value.MomentFormat;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.GeneratedKeys;
import java.sql.Array;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.Clob;
import java.sql.DatabaseMetaData;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Executor;

/**
 * A connection to a database of the cluster rather than to one node, so it survives the loss of a
 * leader. Not thread-safe, except for {@link #close}, {@link #abort} and the getters.
 */
final class LockstepConnection extends UnsupportedConnection
    implements OwningConnection, SelfWrapper {

  private final ConnectionSettings settings;
  private final ClusterClient client;

  private final MomentFormat moments;
  private final SessionTransactions transactions;
  private final ConnectionWarnings warnings = new ConnectionWarnings();
  private final Savepoints savepoints = new Savepoints(this);

  private final ClientInfo clientInfo;
  private final Map<String, Class<?>> dataTypes = new HashMap<>();
  private int defaultFetchSize;

  /** The connection as pgjdbc's {@code PGConnection}; null until the application asks for it. */
  private volatile Object pgConnection;

  LockstepConnection(ConnectionSettings settings, ClusterClient client) {
    this.settings = settings;
    this.client = client;

    this.moments = TimestampGuard.momentFormat(settings, client.welcome());
    this.transactions =
        new SessionTransactions(settings, client, warnings, savepoints::transactionEnded);
    this.clientInfo = new ClientInfo(this);
    this.defaultFetchSize = settings.get(ConnectionProperty.DEFAULT_ROW_FETCH_SIZE);
    for (String ignored : settings.warnings()) {
      warn(new SQLWarning(ignored, DriverSqlState.WARNING_IGNORED.code()));
    }
  }

  @Override
  public boolean isStandardMode() {
    return settings.isStandardMode();
  }

  @Override
  public ClusterClient client() {
    return client;
  }

  /** Restores the connection's initial state before a pool hands it to the next user. */
  void reset() throws SQLException {
    checkOpen();
    transactions.reset();
    client.setSocketTimeoutMillis(settings.get(ConnectionProperty.SOCKET_TIMEOUT));
    clientInfo.reset();
    defaultFetchSize = settings.get(ConnectionProperty.DEFAULT_ROW_FETCH_SIZE);
    clearWarnings();
  }

  void runOpeningStatements() throws SQLException {
    for (String sql : settings.openingStatements()) {
      try (Statement statement = createStatement()) {
        statement.execute(sql);
      }
    }
    transactions.session().keepAsDefaults();
  }

  @Override
  public ZoneId sessionZone() {
    return transactions.session().zone();
  }

  ConnectionIsolation isolation() {
    return transactions.isolation();
  }

  @Override
  public ConnectionSettings settings() {
    return settings;
  }

  Escapes.Context escapes() {
    return new Escapes.Context(
        isStandardMode(), moments, settings.database(), settings.get(ConnectionProperty.USER));
  }

  @Override
  public MomentFormat moments() {
    return moments;
  }

  @Override
  public boolean roundsDecimals() {
    return settings.get(ConnectionProperty.DECIMALS);
  }

  int defaultFetchSize() {
    return defaultFetchSize;
  }

  void setDefaultFetchSize(int rows) throws SQLException {
    defaultFetchSize = LockstepStatement.nonNegative(rows, "fetch size");
  }

  @Override
  public Map<String, Class<?>> dataTypes() {
    return dataTypes;
  }

  boolean isReadOnlyMode() {
    return transactions.isReadOnly();
  }

  @Override
  public ResultSet resultOf(List<Column> columns, List<Object[]> rows) {
    return new ConnectionMetaDataSource(this).resultOf(columns, rows);
  }

  // ---- statements

  /** Runs a statement's request in the current transaction, or in autocommit mode. */
  Execution execute(ExecutionRequest request) throws SQLException {
    checkOpen();
    return transactions.execute(request);
  }

  @Override
  public SessionTransactions transactions() {
    return transactions;
  }

  @Override
  public boolean passesForAnother() {
    return !settings.get(ConnectionProperty.DATABASE_PRODUCT_NAME).equals("SQLite");
  }

  @Override
  public Statement createStatement() throws SQLException {
    checkOpen();
    return new LockstepStatement(this);
  }

  @Override
  public Statement createStatement(int type, int concurrency) throws SQLException {
    return createStatement(type, concurrency, ResultSet.HOLD_CURSORS_OVER_COMMIT);
  }

  @Override
  public Statement createStatement(int type, int concurrency, int holdability) throws SQLException {
    checkOpen();
    LockstepStatement statement = new LockstepStatement(this);
    ResultSetOptions.apply(this, statement, type, concurrency, holdability);
    return statement;
  }

  @Override
  public CallableStatement prepareCall(String sql) throws SQLException {
    return prepareCall(sql, ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY);
  }

  @Override
  public CallableStatement prepareCall(String sql, int type, int concurrency) throws SQLException {
    return prepareCall(sql, type, concurrency, ResultSet.HOLD_CURSORS_OVER_COMMIT);
  }

  @Override
  public CallableStatement prepareCall(String sql, int type, int concurrency, int holdability)
      throws SQLException {
    checkOpen();
    LockstepCallableStatement statement = LockstepCallableStatement.prepare(this, sql);
    ResultSetOptions.apply(this, statement, type, concurrency, holdability);
    return statement;
  }

  @Override
  public PreparedStatement prepareStatement(String sql) throws SQLException {
    return prepare(sql, GeneratedKeys.NONE);
  }

  @Override
  public PreparedStatement prepareStatement(String sql, int autoGeneratedKeys) throws SQLException {
    return prepare(sql, KeyRequests.of(autoGeneratedKeys));
  }

  @Override
  public PreparedStatement prepareStatement(String sql, int[] columnIndexes) throws SQLException {
    return prepare(sql, KeyRequests.of(this, sql, columnIndexes));
  }

  @Override
  public PreparedStatement prepareStatement(String sql, String[] columnNames) throws SQLException {
    return prepare(sql, KeyRequests.of(columnNames));
  }

  @Override
  public PreparedStatement prepareStatement(String sql, int type, int concurrency)
      throws SQLException {
    return prepareStatement(sql, type, concurrency, ResultSet.HOLD_CURSORS_OVER_COMMIT);
  }

  @Override
  public PreparedStatement prepareStatement(String sql, int type, int concurrency, int holdability)
      throws SQLException {
    LockstepPreparedStatement statement = prepare(sql, GeneratedKeys.NONE);
    ResultSetOptions.apply(this, statement, type, concurrency, holdability);
    return statement;
  }

  private LockstepPreparedStatement prepare(String sql, GeneratedKeys keys) throws SQLException {
    checkOpen();
    return new LockstepPreparedStatement(this, sql, keys);
  }

  @Override
  public String nativeSQL(String sql) throws SQLException {
    checkOpen();
    return Escapes.replacedIn(sql, escapes());
  }

  // ---- transactions

  @Override
  public boolean getAutoCommit() throws SQLException {
    checkOpen();
    return transactions.isAutoCommit();
  }

  @Override
  public void setAutoCommit(boolean enable) throws SQLException {
    checkOpen();
    transactions.setAutoCommit(enable);
  }

  @Override
  public void commit() throws SQLException {
    checkManual("commit");
    transactions.commit();
  }

  @Override
  public void rollback() throws SQLException {
    checkManual("roll back");
    transactions.rollback();
  }

  @Override
  public Savepoint setSavepoint() throws SQLException {
    return savepoint(null);
  }

  @Override
  public Savepoint setSavepoint(String name) throws SQLException {
    if (name == null) {
      throw DriverSqlState.INVALID_SAVEPOINT.exception("the savepoint's name is null");
    }
    return savepoint(name);
  }

  private Savepoint savepoint(String name) throws SQLException {
    checkManual("set a savepoint");
    return savepoints.set(name);
  }

  @Override
  public void rollback(Savepoint savepoint) throws SQLException {
    checkManual("roll back to a savepoint");
    savepoints.rollbackTo(savepoint);
  }

  @Override
  public void releaseSavepoint(Savepoint savepoint) throws SQLException {
    checkManual("release a savepoint");
    savepoints.release(savepoint);
  }

  private void checkManual(String what) throws SQLException {
    checkOpen();
    if (transactions.isAutoCommit()) {
      throw DriverSqlState.NO_TRANSACTION.exception("cannot " + what + " in autocommit mode");
    }
  }

  private void checkNoTransaction(String what) throws SQLException {
    checkOpen();
    if (client.isInTransaction()) {
      throw DriverSqlState.WRONG_TRANSACTION_STATE.exception(
          what + " cannot be changed inside a transaction; commit or roll back first");
    }
  }

  @Override
  public boolean isReadOnly() throws SQLException {
    checkOpen();
    return transactions.isReadOnly();
  }

  @Override
  public void setReadOnly(boolean enable) throws SQLException {
    if (enable != transactions.isReadOnly()) {
      checkNoTransaction("the read-only mode");
    }
    checkOpen();
    transactions.setReadOnly(enable);
  }

  @Override
  public int getTransactionIsolation() throws SQLException {
    checkOpen();
    return isolation().jdbcLevel();
  }

  /** Accepts every level, but has no effect with {@code isolation=alwaysSerializable}. */
  @Override
  public void setTransactionIsolation(int level) throws SQLException {
    checkNoTransaction("the isolation level");
    isolation().setJdbcLevel(level);
  }

  @Override
  public int getHoldability() throws SQLException {
    checkOpen();
    return ResultSet.HOLD_CURSORS_OVER_COMMIT;
  }

  @Override
  public void setHoldability(int holdability) throws SQLException {
    checkOpen();
    if (holdability != ResultSet.HOLD_CURSORS_OVER_COMMIT) {
      throw DriverSqlState.NOT_SUPPORTED.exception("results stay open over a commit");
    }
  }

  // ---- the connection itself

  @Override
  public void close() {
    client.close();
  }

  @Override
  public boolean isClosed() {
    return client.isClosed();
  }

  @Override
  public boolean isValid(int timeoutSeconds) throws SQLException {
    if (timeoutSeconds < 0) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("negative timeout " + timeoutSeconds);
    }
    return !isClosed() && client.ping((int) Math.min(timeoutSeconds * 1000L, Integer.MAX_VALUE));
  }

  @Override
  public void abort(Executor executor) throws SQLException {
    if (executor == null) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("the executor is null");
    }
    // Aborting does not block, so the executor is not needed.
    client.abort();
  }

  @Override
  public int getNetworkTimeout() throws SQLException {
    checkOpen();
    return client.socketTimeoutMillis();
  }

  @Override
  public void setNetworkTimeout(Executor executor, int millis) throws SQLException {
    checkOpen();
    if (millis < 0) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("negative timeout " + millis);
    }
    client.setSocketTimeoutMillis(millis);
  }

  @Override
  public DatabaseMetaData getMetaData() throws SQLException {
    checkOpen();
    ConnectionMetaDataSource source = new ConnectionMetaDataSource(this);
    return isStandardMode() ? new PostgresMetaData(source) : new LockstepDatabaseMetaData(source);
  }

  /**
   * Returns the database, or null in SQLite's kind: there, Liquibase would take the database's name
   * for a schema, and find no tables.
   */
  @Override
  public String getCatalog() throws SQLException {
    checkOpen();
    return isStandardMode() ? client.database() : null;
  }

  /** Refuses another database, whose writes would go to this one. Ignores all other names. */
  @Override
  public void setCatalog(String name) throws SQLException {
    checkOpen();
    if (name != null && !name.equals(client.database()) && client.databases().contains(name)) {
      throw DriverSqlState.NOT_SUPPORTED.exception(
          "a connection keeps its database: open another with /" + name + " in its URL");
    }
  }

  @Override
  public String getSchema() throws SQLException {
    checkOpen();
    return isStandardMode() ? ConnectionSchema.of(this) : SCHEMA;
  }

  @Override
  public void setSchema(String name) throws SQLException {
    checkOpen();
    if (isStandardMode()) {
      ConnectionSchema.set(this, name);
    } else if (name != null && !name.isEmpty() && !name.equalsIgnoreCase(SCHEMA)) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "there is no schema '" + name + "': the only one is " + SCHEMA);
    }
  }

  @Override
  public Map<String, Class<?>> getTypeMap() throws SQLException {
    checkOpen();
    return Map.of();
  }

  @Override
  public void setTypeMap(Map<String, Class<?>> map) throws SQLException {
    checkOpen();
    if (map != null && !map.isEmpty()) {
      throw DriverSqlState.NOT_SUPPORTED.exception("SQLite has no user-defined types");
    }
  }

  @Override
  public Array createArrayOf(String typeName, Object[] elements) throws SQLException {
    checkOpen();
    LockstepArray.requireStandardMode(isStandardMode());
    if (typeName == null) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "an array needs the name of its elements' type");
    }
    return elements == null ? null : LockstepArray.of(this, typeName, elements);
  }

  @Override
  public Blob createBlob() throws SQLException {
    checkOpen();
    return new MemoryBlob(new byte[0]);
  }

  @Override
  public Clob createClob() throws SQLException {
    return createNClob();
  }

  @Override
  public NClob createNClob() throws SQLException {
    checkOpen();
    return new MemoryClob("");
  }

  @Override
  public Properties getClientInfo() throws SQLException {
    checkOpen();
    return clientInfo.getAll();
  }

  @Override
  public String getClientInfo(String name) throws SQLException {
    checkOpen();
    return clientInfo.get(name);
  }

  @Override
  public void setClientInfo(String name, String value) throws SQLClientInfoException {
    clientInfo.set(name, value);
  }

  @Override
  public void setClientInfo(Properties properties) throws SQLClientInfoException {
    for (String name : properties.stringPropertyNames()) {
      setClientInfo(name, properties.getProperty(name));
    }
  }

  @Override
  public SQLWarning getWarnings() throws SQLException {
    checkOpen();
    return warnings.first();
  }

  @Override
  public void clearWarnings() throws SQLException {
    checkOpen();
    warnings.clear();
  }

  void warn(SQLWarning warning) {
    warnings.add(warning);
  }

  private void checkOpen() throws SQLException {
    if (isClosed()) {
      throw DriverSqlState.CLOSED.exception("the connection is closed");
    }
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    if (isReplica(type)) {
      return type.cast(client.replica());

    } else if (PgConnectionAdapter.implementsType(type)) {
      return asPgConnection(type);
    }
    return type == RawConnection.class
        ? type.cast(new LockstepRawConnection(this))
        : SelfWrapper.super.unwrap(type);
  }

  @Override
  public boolean isWrapperFor(Class<?> type) {
    return type == RawConnection.class
        || isReplica(type)
        || (PgConnectionAdapter.implementsType(type) && isStandardMode())
        || SelfWrapper.super.isWrapperFor(type);
  }

  private <T> T asPgConnection(Class<T> type) throws SQLException {
    if (!isWrapperFor(type)) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "the connection is a PGConnection only in a database of PostgreSQL's kind");
    } else if (!type.isInstance(pgConnection)) {
      pgConnection = PgConnectionAdapter.of(this, type);
    }
    return type.cast(pgConnection);
  }

  private boolean isReplica(Class<?> type) {
    return type == LocalReplica.class && client.replica() != null;
  }

  @Override
  public String toString() {
    return "Lockstep connection to " + settings.url();
  }
}
