package dev.lockstep.jdbc.config;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** Loads the driver's optional extensions, such as lockstep-embedded, from the class path. */
public final class ServiceProviders {
  private ServiceProviders() {}

  /**
   * Loads an implementation of {@code service} with {@code ServiceLoader}. Tries the thread's
   * context class loader first, for applications in containers.
   *
   * @param artifact the Maven artifact that contains the implementation
   * @param feature the driver feature that needs the implementation, for the error message
   * @throws SQLException 08001 if the artifact is missing or incompatible with this driver
   */
  public static <T> T load(Class<T> service, String artifact, String feature) throws SQLException {
    try {
      return ServiceLoader.load(service)
          .findFirst()
          .or(() -> ServiceLoader.load(service, service.getClassLoader()).findFirst())
          .orElseThrow(() ->
              DriverSqlState.CONNECTION_NOT_ESTABLISHED.exception(
                  feature + " needs the dependency dev.lockstep:" + artifact));
    } catch (ServiceConfigurationError e) {
      throw DriverSqlState.CONNECTION_NOT_ESTABLISHED.exception(
          artifact + " and the driver on the class path have different versions: " + e.getMessage(),
          e);
    }
  }
}
