package dev.lockstep.hibernate;

import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolver;

/**
 * Makes Hibernate select {@link LockstepDialect} automatically for Lockstep's driver. A connection
 * with {@code dialect=postgresql} is left to Hibernate's own dialect.
 */
public final class LockstepDialectResolver implements DialectResolver {
  private static final long serialVersionUID = 1;

  private static final String DRIVER = "Lockstep JDBC";
  private static final int SQLITE_VERSION = 3;

  @Override
  public Dialect resolveDialect(DialectResolutionInfo info) {
    String driver = info.getDriverName();
    if (driver == null || !driver.startsWith(DRIVER) || actsAsPostgresql(info)) {
      return null;
    }
    HibernateVersion.requireLoadable();
    return Dialects.of(info);
  }

  /**
   * The property {@code databaseProductName} alone changes the name, but keeps SQLite's version.
   */
  static boolean actsAsPostgresql(DialectResolutionInfo info) {
    return "PostgreSQL".equals(info.getDatabaseName())
        && info.getDatabaseMajorVersion() > SQLITE_VERSION;
  }

  /** A class of its own, because verifying the resolver would otherwise load the dialect. */
  private static final class Dialects {
    static Dialect of(DialectResolutionInfo info) {
      return new LockstepDialect(info);
    }
  }
}
