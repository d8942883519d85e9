package dev.lockstep.jdbc;

import dev.lockstep.jdbc.client.ReplicaOptions;
import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.config.ConnectionSettings;
import dev.lockstep.jdbc.config.ServiceProviders;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.spi.ReplicaProvider;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Builds the configuration of a local replica (a client-side copy of some tables) from the
 * connection properties {@code replica} and {@code replicaFeed}.
 */
final class RequestedReplica {
  /**
   * A local replica opens its own connection to the cluster to fetch changes. That connection
   * inherits these properties from the application's connection.
   */
  private static final List<ConnectionProperty<?>> INHERITED =
      List.of(
          ConnectionProperty.USER,
          ConnectionProperty.PASSWORD,
          ConnectionProperty.SSL_MODE,
          ConnectionProperty.SSL_ROOT_CERT,
          ConnectionProperty.CONNECT_TIMEOUT,
          ConnectionProperty.TCP_KEEP_ALIVE,
          ConnectionProperty.TARGET_SERVER_TYPE,
          ConnectionProperty.LOAD_BALANCE_HOSTS,
          ConnectionProperty.REPLICA_FEED);

  private RequestedReplica() {}

  /** Returns the replica's options, or null if the connection has no replica. */
  static ReplicaOptions of(ConnectionSettings settings) throws SQLException {
    String directory = settings.get(ConnectionProperty.REPLICA);
    String feed = settings.get(ConnectionProperty.REPLICA_FEED);
    if (directory.isEmpty() && feed.isEmpty()) {
      return null;
    }
    if (directory.isEmpty() || feed.isEmpty()) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "a replica needs both properties: replica=DIRECTORY and replicaFeed=FEED");
    }
    Path path = toPath(directory);
    ConnectionSettings upstream =
        settings.withOnly(
            INHERITED,
            Map.of(
                ConnectionProperty.READ_ONLY.name(),
                "true",
                ConnectionProperty.FAILOVER_TIMEOUT.name(),
                "10s",
                ConnectionProperty.APPLICATION_NAME.name(),
                "lockstep-replica",
                "options",
                "-c TimeZone=UTC"));
    return new ReplicaOptions(
        provider(),
        path,
        feed,
        settings.get(ConnectionProperty.REPLICA_IDLE_TIMEOUT),
        settings.get(ConnectionProperty.USER),
        () -> Connector.openUpstream(upstream));
  }

  private static ReplicaProvider provider() throws SQLException {
    ReplicaProvider provider =
        ServiceProviders.load(ReplicaProvider.class, "lockstep-replica", "the property replica");
    if (provider.version() != ReplicaProvider.VERSION) {
      throw DriverSqlState.CONNECTION_NOT_ESTABLISHED.exception(
          "lockstep-replica and the driver on the class path have different versions");
    }
    return provider;
  }

  private static Path toPath(String directory) throws SQLException {
    try {
      return Path.of(directory).toAbsolutePath().normalize();
    } catch (InvalidPathException e) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "replica must be a directory: " + e.getMessage(), e);
    }
  }
}
