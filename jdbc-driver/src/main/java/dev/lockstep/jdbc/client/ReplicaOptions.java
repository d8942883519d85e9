package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.spi.ReplicaProvider;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.function.Function;

/**
 * The configuration of a connection's replica.
 *
 * @param idleTimeoutMillis how long the replica stays open after its last connection
 * @param upstream the options of the connection that keeps the replica current
 * @param toConnection wraps that connection's client in a JDBC connection
 */
public record ReplicaOptions(
    ReplicaProvider provider,
    Path directory,
    String feed,
    int idleTimeoutMillis,
    ClientOptions upstream,
    Function<ClusterClient, Connection> toConnection) {}
