package dev.lockstep.server.request;

import dev.lockstep.server.access.LoginOptions;
import java.nio.file.Path;

/**
 * The settings of the service that answers clients.
 *
 * @param clusterId the cluster id reported to clients
 * @param nodeId this node's id
 * @param database the name of the served database
 * @param first whether it is the cluster's first database
 * @param productVersion the Lockstep version
 * @param sqliteVersion the SQLite version
 * @param copies the directory for database copies that other nodes download
 * @param limits the resource limits for clients
 * @param login the authentication settings
 * @param readLease whether a leader with a lease answers linearizable reads without contacting its
 *     followers
 */
public record ServiceOptions(
    String clusterId,
    String nodeId,
    String database,
    boolean first,
    String productVersion,
    String sqliteVersion,
    Path copies,
    ServiceLimits limits,
    LoginOptions login,
    boolean readLease) {
  /** Returns the file in the database's directory that records the running statements. */
  public Path crashRecord() {
    return copies.resolveSibling("running");
  }
}
