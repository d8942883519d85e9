package dev.lockstep.hibernate;

import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolver;

/** Makes Hibernate select {@link LockstepDialect} automatically for Lockstep's driver. */
public final class LockstepDialectResolver implements DialectResolver {
  private static final long serialVersionUID = 1;

  private static final String DRIVER = "Lockstep JDBC";

  @Override
  public Dialect resolveDialect(DialectResolutionInfo info) {
    String driver = info.getDriverName();
    if (driver == null || !driver.startsWith(DRIVER)) {
      return null;
    }
    HibernateVersion.requireLoadable();
    return Dialects.of(info);
  }

  /** A class of its own, because verifying the resolver would otherwise load the dialect. */
  private static final class Dialects {
    static Dialect of(DialectResolutionInfo info) {
      return new LockstepDialect(info);
    }
  }
}
