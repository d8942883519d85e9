package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.spi.ReplicaProvider;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.function.Function;

/**
 * The configuration of a local replica, a client-side copy of some tables.
 *
 * @param idleTimeoutMillis how long the replica stays open after the last connection that uses it
 *     has closed
 * @param upstream the options of the connection over which the replica fetches changes
 * @param toConnection wraps the client of the upstream connection in a JDBC connection
 */
public record ReplicaOptions(
    ReplicaProvider provider,
    Path directory,
    String feed,
    int idleTimeoutMillis,
    ClientOptions upstream,
    Function<ClusterClient, Connection> toConnection) {}
