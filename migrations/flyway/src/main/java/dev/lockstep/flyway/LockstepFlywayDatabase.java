package dev.lockstep.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.Database;
import org.flywaydb.core.internal.database.base.Table;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;
import org.flywaydb.core.internal.jdbc.JdbcUtils;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;

/** Describes Lockstep's SQL dialect to Flyway, including the DDL of the schema history table. */
final class LockstepFlywayDatabase extends Database<LockstepFlywayConnection> {
  LockstepFlywayDatabase(
      Configuration configuration,
      JdbcConnectionFactory connectionFactory,
      StatementInterceptor interceptor) {
    super(configuration, connectionFactory, interceptor);
  }

  @Override
  protected LockstepFlywayConnection doGetConnection(Connection connection) {
    try {
      MigrationSession session =
          new MigrationSession(new JdbcTemplate(connection, databaseType), configuration);
      return new LockstepFlywayConnection(this, connection, session);
    } catch (SQLException e) {
      JdbcUtils.closeConnection(connection);
      throw new FlywaySqlException("Unable to read PRAGMA foreign_keys", e);
    } catch (RuntimeException e) {
      JdbcUtils.closeConnection(connection);
      throw e;
    }
  }

  /** Accepts every version: a node itself refuses any statement that it does not support. */
  @Override
  public void ensureSupported(Configuration configuration) {}

  /** The same method, as Flyway 9 declares it. */
  public void ensureSupported() {}

  /**
   * Returns the DDL for the schema history table. The column types match Flyway's SQLite support,
   * so a database first migrated as a plain SQLite file can continue on Lockstep. IF NOT EXISTS is
   * needed because several migrators may start at once. The default of {@code installed_on} is the
   * same on all nodes, which evaluate {@code 'now'} to the time in the log entry.
   */
  @Override
  public String getRawCreateScript(Table table, boolean baseline) {
    String index = table.getName() + "_s_idx";
    // SQLite takes the schema from the index's name, and PostgreSQL from the table's.
    String indexOnTable =
        getMainConnection().hasSchemas()
            ? quote(index) + " ON " + table
            : quote(table.getSchema().getName(), index) + " ON " + quote(table.getName());
    return "CREATE TABLE IF NOT EXISTS "
        + table
        + " (\n"
        + "    \"installed_rank\" INT NOT NULL PRIMARY KEY,\n"
        + "    \"version\" VARCHAR(50),\n"
        + "    \"description\" VARCHAR(200) NOT NULL,\n"
        + "    \"type\" VARCHAR(20) NOT NULL,\n"
        + "    \"script\" VARCHAR(1000) NOT NULL,\n"
        + "    \"checksum\" INT,\n"
        + "    \"installed_by\" VARCHAR(100) NOT NULL,\n"
        + "    \"installed_on\" TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f','now')),\n"
        + "    \"execution_time\" INT NOT NULL,\n"
        + "    \"success\" BOOLEAN NOT NULL\n"
        + ");\n"
        + (baseline ? getBaselineStatement(table) + ";\n" : "")
        + "CREATE INDEX IF NOT EXISTS "
        + indexOnTable
        + " (\"success\");\n";
  }

  /**
   * Adds the offset to {@code installed_on}, a text in UTC, which PostgreSQL's kind would read as
   * local time. In a table that Flyway's module for PostgreSQL has created, it is local time.
   */
  @Override
  public String getSelectStatement(Table table) {
    String select = super.getSelectStatement(table);
    String column = quote("installed_on");
    String withOffset =
        "concat(%1$s, CASE WHEN pg_typeof(%1$s)::text = 'text' THEN '+00' END) AS %1$s"
            .formatted(column);
    return getMainConnection().hasSchemas() ? select.replace(column, withOffset) : select;
  }

  /**
   * Returns the user name, or an empty string if there is none, because the history table's column
   * does not allow NULL.
   */
  @Override
  protected String doGetCurrentUser() throws SQLException {
    String user = jdbcMetaData.getUserName();
    return user == null ? "" : user;
  }

  @Override
  public boolean supportsDdlTransactions() {
    return true;
  }

  @Override
  public String getBooleanTrue() {
    return "1";
  }

  @Override
  public String getBooleanFalse() {
    return "0";
  }

  /**
   * Quotes an identifier and escapes embedded quotes, which Flyway's default implementation does
   * not escape.
   */
  @Override
  public String doQuote(String identifier) {
    return quoted(identifier);
  }

  static String quoted(String identifier) {
    return '"' + identifier.replace("\"", "\"\"") + '"';
  }

  @Override
  public boolean catalogIsSchema() {
    return false;
  }

  /**
   * Returns true, so that a migration and its history row share one transaction. A second
   * connection would block on the first connection's lock.
   */
  @Override
  public boolean useSingleConnection() {
    return true;
  }
}
