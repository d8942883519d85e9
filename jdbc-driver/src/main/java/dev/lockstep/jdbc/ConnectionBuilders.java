package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.Connection;
import java.sql.ConnectionBuilder;
import java.sql.SQLException;
import java.sql.ShardingKey;
import javax.sql.PooledConnection;
import javax.sql.PooledConnectionBuilder;

/**
 * The connection builders of JDBC 4.3. They accept a user and a password, and reject sharding keys.
 */
final class ConnectionBuilders {
  private ConnectionBuilders() {}

  /** The credentials and sharding keys that a builder has been given. */
  private static final class ExecutionRequest {
    private boolean named;
    private String user;
    private String password;
    private boolean sharded;

    void user(String name) {
      named = true;
      user = name;
    }

    void password(String word) {
      named = true;
      password = word;
    }

    void shardingKey(ShardingKey key) {
      sharded |= key != null;
    }

    void check() throws SQLException {
      if (sharded) {
        throw DriverSqlState.NOT_SUPPORTED.exception(
            "a database is on all its nodes; there are no shards");
      }
    }
  }

  /** The builder for {@link javax.sql.DataSource}. */
  static final class OfConnections implements ConnectionBuilder {
    private final LockstepDataSource source;
    private final ExecutionRequest request = new ExecutionRequest();

    OfConnections(LockstepDataSource source) {
      this.source = source;
    }

    @Override
    public ConnectionBuilder user(String name) {
      request.user(name);
      return this;
    }

    @Override
    public ConnectionBuilder password(String word) {
      request.password(word);
      return this;
    }

    @Override
    public ConnectionBuilder shardingKey(ShardingKey key) {
      request.shardingKey(key);
      return this;
    }

    @Override
    public ConnectionBuilder superShardingKey(ShardingKey key) {
      request.shardingKey(key);
      return this;
    }

    @Override
    public Connection build() throws SQLException {
      request.check();
      return request.named
          ? source.getConnection(request.user, request.password)
          : source.getConnection();
    }
  }

  /** The builder for {@link javax.sql.ConnectionPoolDataSource}. */
  static final class OfPooledConnections implements PooledConnectionBuilder {
    private final LockstepDataSource source;
    private final ExecutionRequest request = new ExecutionRequest();

    OfPooledConnections(LockstepDataSource source) {
      this.source = source;
    }

    @Override
    public PooledConnectionBuilder user(String name) {
      request.user(name);
      return this;
    }

    @Override
    public PooledConnectionBuilder password(String word) {
      request.password(word);
      return this;
    }

    @Override
    public PooledConnectionBuilder shardingKey(ShardingKey key) {
      request.shardingKey(key);
      return this;
    }

    @Override
    public PooledConnectionBuilder superShardingKey(ShardingKey key) {
      request.shardingKey(key);
      return this;
    }

    @Override
    public PooledConnection build() throws SQLException {
      request.check();
      return request.named
          ? source.getPooledConnection(request.user, request.password)
          : source.getPooledConnection();
    }
  }
}
