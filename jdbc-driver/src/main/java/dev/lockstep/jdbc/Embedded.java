package dev.lockstep.jdbc;

import dev.lockstep.jdbc.client.SqlState;
import dev.lockstep.jdbc.spi.EmbeddedNodes;
import dev.lockstep.protocol.ScramPassword;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** Finds who runs nodes inside this process. */
final class Embedded {
  /** The secret of the node that was opened last, which most processes have only one of. */
  private static volatile Known last;

  private record Known(String secret, ScramPassword password) {}

  private Embedded() {}

  /**
   * The secret that a node asks for; null if it asks for none. Not computed anew for each
   * connection, which would take it some milliseconds.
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
   * Starts the node of a place, or finds it running.
   *
   * @throws SQLException 08001 if it does not start, or nobody can start it
   */
  static EmbeddedNodes.Address open(String place) throws SQLException {
    return nodes().open(place);
  }

  /** Looked for with the thread's class loader first, as applications have them in containers. */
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
