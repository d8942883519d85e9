package dev.lockstep.jdbc.config;

import dev.lockstep.jdbc.spi.EmbeddedNodes;
import dev.lockstep.protocol.scram.ScramPassword;
import java.sql.SQLException;

/** Locates the service provider that runs embedded nodes in this process. */
final class Embedded {
  /**
   * Caches the authentication secret of the most recently opened embedded node. One entry suffices,
   * since most processes run only one node.
   */
  private static volatile Known last;

  private record Known(String secret, ScramPassword password) {}

  private Embedded() {}

  /**
   * Returns the password for authenticating to an embedded node, or null if the node needs none.
   * The password object is cached, because hashing the password again would cost each connection a
   * few milliseconds.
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
   * Returns the address of the embedded node for {@code place}, a directory or in-memory name.
   * Starts the node unless it is already running.
   *
   * @throws SQLException 08001 if the node fails to start or no provider is on the class path
   */
  static EmbeddedNodes.Address open(String place, boolean sqliteMode) throws SQLException {
    return ServiceProviders.load(
            EmbeddedNodes.class, "lockstep-embedded", "jdbc:lockstep:embedded:")
        .open(place, sqliteMode);
  }
}
