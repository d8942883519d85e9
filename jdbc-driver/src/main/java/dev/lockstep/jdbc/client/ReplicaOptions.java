package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.spi.ReplicaProvider;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The configuration of a local replica, a client-side copy of some tables.
 *
 * @param idleTimeoutMillis how long the replica stays open after the last connection that uses it
 *     has closed
 * @param user the name with which the replica logs in
 * @param upstream opens the connection over which the replica fetches changes
 */
public record ReplicaOptions(
    ReplicaProvider provider,
    Path directory,
    String feed,
    int idleTimeoutMillis,
    String user,
    Opener upstream) {

  /** Opens a connection whose client is {@linkplain ClusterClient#connectIsolated isolated}. */
  public interface Opener {
    Opened open() throws SQLException;
  }

  /** A JDBC connection and its client. */
  public record Opened(ClusterClient client, Connection connection) {}
}
