package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLXML;
import java.sql.ShardingKey;
import java.sql.Struct;

/** The unsupported connection methods: types that SQLite lacks, and sharding. */
abstract class UnsupportedConnection implements Connection {
  @Override
  public SQLXML createSQLXML() throws SQLException {
    throw unsupported("createSQLXML");
  }

  @Override
  public Struct createStruct(String typeName, Object[] elements) throws SQLException {
    throw unsupported("createStruct");
  }

  @Override
  public void setShardingKey(ShardingKey key, ShardingKey superKey) throws SQLException {
    throw unsupported("setShardingKey");
  }

  @Override
  public void setShardingKey(ShardingKey key) throws SQLException {
    throw unsupported("setShardingKey");
  }

  @Override
  public boolean setShardingKeyIfValid(ShardingKey key, ShardingKey superKey, int timeout)
      throws SQLException {
    throw unsupported("setShardingKeyIfValid");
  }

  @Override
  public boolean setShardingKeyIfValid(ShardingKey key, int timeout) throws SQLException {
    throw unsupported("setShardingKeyIfValid");
  }

  private static SQLException unsupported(String method) {
    return DriverSqlState.NOT_SUPPORTED.exception("Connection." + method + " is not supported");
  }
}
