package dev.lockstep.jdbc;

import dev.lockstep.jdbc.client.SqlState;
import java.sql.SQLException;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** Loads the driver's optional extensions, such as lockstep-embedded, from the class path. */
final class ServiceProviders {
  private ServiceProviders() {}

  /**
   * Loads a provider. Tries the context class loader first, for applications in containers.
   *
   * @param feature what needs the artifact, for the error message
   * @throws SQLException 08001 if the artifact is missing or does not fit this driver
   */
  static <T> T load(Class<T> service, String artifact, String feature) throws SQLException {
    try {
      return ServiceLoader.load(service)
          .findFirst()
          .or(() -> ServiceLoader.load(service, service.getClassLoader()).findFirst())
          .orElseThrow(
              () ->
                  SqlState.CONNECTION_NOT_ESTABLISHED.exception(
                      feature + " needs the dependency dev.lockstep:" + artifact));
    } catch (ServiceConfigurationError e) {
      throw SqlState.CONNECTION_NOT_ESTABLISHED.exception(
          artifact + " and the driver on the class path have different versions: " + e.getMessage(),
          e);
    }
  }
}
