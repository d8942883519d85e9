package dev.lockstep.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.api.logging.LogFactory;
import org.flywaydb.core.internal.database.DatabaseExecutionStrategy;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;
import org.flywaydb.core.internal.util.SqlCallable;

/**
 * Runs the migrations of one connection, and tells its {@link ForeignKeyGuard} what they do.
 *
 * <p>Inside Flyway's transaction, a script's own {@code BEGIN … COMMIT} becomes a savepoint. The
 * whole script thus still commits together with its row in the history table.
 */
final class MigrationSession implements DatabaseExecutionStrategy {
  /** Sends SQL through the JDBC method that the migration has called. */
  interface Sender {
    Object send(String sql) throws SQLException;
  }

  /** What a script's BEGIN has opened. */
  private enum Block {
    NONE,
    SAVEPOINT,
    TRANSACTION
  }

  private static final String SAVEPOINT_NAME = "flyway_script_block";

  private final JdbcTemplate jdbc;
  private final Connection connection;
  private final ForeignKeyGuard foreignKeys;
  private final boolean mixed;
  private Block block = Block.NONE;

  /** Whether the running migration has created a table, as every rebuild does before its drop. */
  private boolean mayRebuild;

  MigrationSession(JdbcTemplate jdbc, Configuration configuration) throws SQLException {
    this.jdbc = jdbc;
    this.connection = jdbc.getConnection();
    this.foreignKeys = new ForeignKeyGuard(jdbc, ForeignKeyGuard.checksOrphans(configuration));
    this.mixed = configuration.isMixed();
  }

  /** Runs one SQL or Java migration. */
  @Override
  public <T> T execute(SqlCallable<T> migration) throws SQLException {
    if (mixed && foreignKeys.isOnPending()) {
      // Only a group gets here. With mixed=true, Flyway does not promise that it is atomic.
      LogFactory.getLog(MigrationSession.class)
          .warn("Committing the group's migrations so far, to switch foreign keys on again");
      commit();
    }
    foreignKeys.beforeMigration();
    mayRebuild = false;
    T result;
    try {
      result = migration.call();
      foreignKeys.check();
      if (block != Block.NONE) {
        commitBlock(this::send);
      }
    } catch (SQLException | RuntimeException e) {
      try {
        abandonBlock();
        foreignKeys.afterMigration();
      } catch (SQLException cleanup) {
        e.addSuppressed(cleanup);
      }
      throw e;
    }
    foreignKeys.afterMigration();
    return result;
  }

  /** Executes a statement, or its substitute if it begins or ends a block. */
  Object executeText(String sql, Sender sender) throws SQLException {
    return switch (StatementKind.of(sql)) {
      case BEGIN -> beginBlock(sender);
      case COMMIT -> commitBlock(sender);
      case ROLLBACK -> rollBackBlock(sender);
      default -> executeUnchanged(sql, () -> sender.send(sql));
    };
  }

  Object executeUnchanged(String sql, SqlCallable<?> execution) throws SQLException {
    StatementKind kind = StatementKind.of(sql);
    mayRebuild |= kind == StatementKind.CREATE_TABLE;
    if (kind == StatementKind.DROP_TABLE
        && mayRebuild
        && block == Block.NONE
        && connection.getAutoCommit()) {
      AutocommitRebuild.checkDrop(connection, sql);
    }
    foreignKeys.beforeStatement(kind, sql);
    Object result = execution.call();
    foreignKeys.afterStatement(kind);
    return result;
  }

  private Object beginBlock(Sender sender) throws SQLException {
    if (block != Block.NONE) {
      throw new SQLException("cannot start a transaction within a transaction", "25001");
    }
    boolean nested = !connection.getAutoCommit();
    Object result = sender.send(nested ? "SAVEPOINT " + SAVEPOINT_NAME : "BEGIN");
    block = nested ? Block.SAVEPOINT : Block.TRANSACTION;
    return result;
  }

  private Object commitBlock(Sender sender) throws SQLException {
    if (block == Block.SAVEPOINT) {
      block = Block.NONE;
      return sender.send("RELEASE " + SAVEPOINT_NAME);
    }
    foreignKeys.check();
    endTransaction();
    return sender.send("COMMIT");
  }

  private Object rollBackBlock(Sender sender) throws SQLException {
    if (block == Block.SAVEPOINT) {
      jdbc.execute("ROLLBACK TO " + SAVEPOINT_NAME);
      return commitBlock(sender);
    }
    endTransaction();
    return sender.send("ROLLBACK");
  }

  /** Rolls back a transaction that a failed script left open. Flyway would commit it. */
  void abandonBlock() throws SQLException {
    if (block == Block.TRANSACTION) {
      rollBackBlock(this::send);
    }
    block = Block.NONE;
  }

  void commit() throws SQLException {
    foreignKeys.check();
    connection.commit();
    endTransaction();
  }

  void rollback() throws SQLException {
    connection.rollback();
    endTransaction();
  }

  void setAutoCommit(boolean enable) throws SQLException {
    if (enable != connection.getAutoCommit()) {
      // A change of the mode commits.
      foreignKeys.check();
      endTransaction();
    }
    connection.setAutoCommit(enable);
  }

  void close() throws SQLException {
    try (connection) {
      if (!connection.isClosed()) {
        foreignKeys.beforeClose();
      }
    }
  }

  private void endTransaction() {
    block = Block.NONE;
    foreignKeys.afterTransaction();
  }

  private Object send(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql);
    }
  }
}
