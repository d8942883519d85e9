package dev.lockstep.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.DatabaseExecutionStrategy;
import org.flywaydb.core.internal.database.base.BaseDatabaseType;
import org.flywaydb.core.internal.database.base.Database;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParsingContext;

/**
 * Registers Lockstep with Flyway through a service file. Its priority is above those of Flyway's
 * types for SQLite and PostgreSQL, which also match, because the driver reports one of these
 * products.
 */
public final class LockstepDatabaseType extends BaseDatabaseType {
  private static final String URL_PREFIX = "jdbc:lockstep:";

  /** The URL prefix when the driver is wrapped by the P6Spy logging driver. */
  private static final String P6SPY_URL_PREFIX = "jdbc:p6spy:lockstep:";

  /**
   * Also above the types of PostgreSQL's relatives, which would send queries to recognise theirs.
   */
  private static final int PRIORITY = 100;

  /** Identifies a connection, whose URL may be given as PostgreSQL's. */
  private static final String DRIVER_NAME = "Lockstep JDBC";

  private static final String DRIVER = "dev.lockstep.jdbc.Driver";
  private static final String P6SPY_DRIVER = "com.p6spy.engine.spy.P6SpyDriver";

  @Override
  public int getPriority() {
    return PRIORITY;
  }

  @Override
  public String getName() {
    return "Lockstep";
  }

  @Override
  public int getNullType() {
    return Types.VARCHAR;
  }

  @Override
  public boolean handlesJDBCUrl(String url) {
    return url.startsWith(URL_PREFIX) || url.startsWith(P6SPY_URL_PREFIX);
  }

  @Override
  public String getDriverClass(String url, ClassLoader classLoader) {
    return url.startsWith(P6SPY_URL_PREFIX) ? P6SPY_DRIVER : DRIVER;
  }

  @Override
  public boolean handlesDatabaseProductNameAndVersion(
      String productName, String productVersion, Connection connection) {
    try {
      String driver = connection.getMetaData().getDriverName();
      return driver != null && driver.startsWith(DRIVER_NAME);
    } catch (SQLException e) {
      throw new FlywayException("Unable to read the name of the driver", e);
    }
  }

  @Override
  public Database<?> createDatabase(
      Configuration configuration,
      JdbcConnectionFactory connectionFactory,
      StatementInterceptor interceptor) {
    FlywayVersion.check();
    return new LockstepFlywayDatabase(configuration, connectionFactory, interceptor);
  }

  @Override
  public DatabaseExecutionStrategy createExecutionStrategy(Connection connection) {
    MigrationSession session = ConnectionProxy.sessionOf(connection);
    return session == null ? super.createExecutionStrategy(connection) : session;
  }

  @Override
  public Parser createParser(
      Configuration configuration, ResourceProvider resources, ParsingContext context) {
    return new LockstepParser(configuration, context);
  }
}
