package dev.lockstep.jdbc;

import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.config.ConnectionSettings;
import dev.lockstep.jdbc.config.ConnectionUrl;
import dev.lockstep.jdbc.config.DriverVersion;
import dev.lockstep.jdbc.metadata.MetaDataSource;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;

/** Adapts a connection to the interface that the database metadata needs. */
final class ConnectionMetaDataSource implements MetaDataSource {
  private final LockstepConnection connection;

  ConnectionMetaDataSource(LockstepConnection connection) {
    this.connection = connection;
  }

  @Override
  public Connection connection() {
    return connection;
  }

  @Override
  public PreparedStatement prepare(String sql) throws SQLException {
    return new LockstepPreparedStatement(connection, sql, GeneratedKeys.NONE) {
      @Override
      boolean recoversFrom(SQLException error) {
        return error instanceof SQLSyntaxErrorException;
      }
    };
  }

  @Override
  public String database() {
    return connection.client().database();
  }

  @Override
  public List<String> databases() throws SQLException {
    return connection.client().databases();
  }

  @Override
  public String url() {
    ConnectionSettings settings = connection.settings();
    return settings.isStandardMode()
        ? ConnectionUrl.forPgjdbc(settings.nodes(), database())
        : settings.url();
  }

  @Override
  public int defaultIsolation() {
    return connection.isolation().initialJdbcLevel();
  }

  @Override
  public String user() {
    return connection.settings().get(ConnectionProperty.USER);
  }

  @Override
  public String productName() {
    return connection.settings().get(ConnectionProperty.DATABASE_PRODUCT_NAME);
  }

  @Override
  public boolean namesLengths() {
    return connection.settings().get(ConnectionProperty.TYPE_NAMES);
  }

  @Override
  public boolean describesOtherTypesAsText() {
    return connection.settings().get(ConnectionProperty.OTHER_TYPES);
  }

  @Override
  public boolean isStandardMode() {
    return connection.isStandardMode();
  }

  @Override
  public String sqliteVersion() {
    return connection.client().welcome().sqliteVersion();
  }

  @Override
  public String driverVersion() {
    return DriverVersion.TEXT;
  }

  @Override
  public ResultSet resultOf(List<Column> columns, List<Object[]> rows) {
    // Some tools close a metadata result set by closing its statement, so each result set gets a
    // separate statement.
    LockstepStatement owner = new LockstepStatement(connection);
    return owner.resultSet(new RowSet(false, columns, RowBatch.of(rows), 0), null, 0, 0);
  }
}
