package dev.lockstep.liquibase;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import liquibase.database.Database;
import liquibase.database.DatabaseFactory;
import liquibase.database.jvm.JdbcConnection;
import org.junit.jupiter.api.Test;

final class NamedLockTest {
  private final AtomicBoolean lost = new AtomicBoolean();

  /** Its next statement fails and closes it, as that of a driver that has given up. */
  private Connection thatCanBeLost(Connection real) {
    return (Connection)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Connection.class},
            (proxy, method, arguments) -> {
              if (lost.get() && method.getName().equals("prepareStatement")) {
                real.close();
                throw new SQLException("nobody leads");
              }
              try {
                return method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  @Test
  void tellsWhyTheConnectionWasClosed() throws Exception {
    try (Connection real = DriverManager.getConnection("jdbc:sqlite::memory:")) {
      Database database =
          DatabaseFactory.getInstance()
              .findCorrectDatabaseImplementation(new JdbcConnection(thatCanBeLost(real)));
      NamedLock lock = new NamedLock(database);
      lost.set(true);

      assertThatThrownBy(() -> lock.take(0)).hasMessageContaining("nobody leads");
    }
  }
}
