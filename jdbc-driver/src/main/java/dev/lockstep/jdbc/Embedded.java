package dev.lockstep.jdbc;

import dev.lockstep.jdbc.client.SqlState;
import dev.lockstep.jdbc.spi.EmbeddedNodes;
import dev.lockstep.protocol.ScramPassword;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** Locates the service provider that runs embedded nodes in this process. */
final class Embedded {
  /**
   * Caches the secret of the most recently opened embedded node. One entry suffices, since most
   * processes run only one node.
   */
  private static volatile Known last;

  private record Known(String secret, ScramPassword password) {}

  private Embedded() {}

  /**
   * Returns the node's secret as a password, or null if the node needs none. The password is cached
   * because hashing it would cost each connection a few milliseconds.
   */
  static ScramPassword password(EmbeddedNodes.Address address) {
    if (address.secret().isEmpty()) {
      return null;
    }
    Known known = last;
    if (known == null || !known.secret.equals(address.secret())) {
      known = new Known(address.secret(), new ScramPassword(address.secret()));
      last = known;
    }
    return known.password;
  }

  /**
   * Starts the node for a data location, unless it is already running.
   *
   * @throws SQLException 08001 if the node fails to start or no provider is on the class path
   */
  static EmbeddedNodes.Address open(String place) throws SQLException {
    return nodes().open(place);
  }

  /** Loads the provider. Tries the context class loader first, for applications in containers. */
  private static EmbeddedNodes nodes() throws SQLException {
    try {
      for (ClassLoader loader :
          new ClassLoader[] {
            Thread.currentThread().getContextClassLoader(), Embedded.class.getClassLoader()
          }) {
        Iterator<EmbeddedNodes> found = ServiceLoader.load(EmbeddedNodes.class, loader).iterator();
        if (found.hasNext()) {
          return found.next();
        }
      }
    } catch (ServiceConfigurationError e) {
      throw SqlState.CONNECTION_NOT_ESTABLISHED.exception(
          "lockstep-embedded and the driver on the class path have different versions: "
              + e.getMessage(),
          e);
    }
    throw SqlState.CONNECTION_NOT_ESTABLISHED.exception(
        "jdbc:lockstep:embedded: needs the dependency dev.lockstep:lockstep-embedded");
  }
}
