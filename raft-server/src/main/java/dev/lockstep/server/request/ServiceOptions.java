package dev.lockstep.server.request;

import dev.lockstep.server.access.LoginOptions;
import java.nio.file.Path;

/**
 * The settings of the service that answers clients.
 *
 * @param clusterId the cluster, as clients are told
 * @param nodeId this node
 * @param database the one database that is served
 * @param productVersion this software's version
 * @param sqliteVersion the version of SQLite under it
 * @param copies directory for copies of the state that other nodes read
 * @param limits what clients may take
 * @param login how clients and nodes are told from strangers
 * @param readLease whether a leader that holds a lease answers linearizable reads alone
 */
public record ServiceOptions(
    String clusterId,
    String nodeId,
    String database,
    String productVersion,
    String sqliteVersion,
    Path copies,
    ServiceLimits limits,
    LoginOptions login,
    boolean readLease) {}
