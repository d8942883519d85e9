package dev.lockstep.jdbc.link;

import dev.lockstep.protocol.TransactionParameters;
import java.util.List;
import java.util.Map;

/**
 * The configuration of a {@code ClusterClient}.
 *
 * @param seeds the nodes to contact first; one reachable node is enough
 * @param credentials the password and TLS settings
 * @param properties information about the client, sent in the handshake
 * @param connectTimeoutMillis the timeout for connecting to one node, including the handshake
 * @param loginTimeoutMillis the timeout for opening the connection, across all nodes
 * @param socketTimeoutMillis how long to wait for a response before closing the connection, or 0
 *     for no limit
 * @param failoverTimeoutMillis how long a request is retried while there is no leader
 * @param keepAlive whether to enable TCP keep-alive
 * @param spread whether to pick a follower at random instead of in member order
 * @param maxStalenessMillis how stale a {@link ReadConsistency#BOUNDED} read may be
 * @param transaction the options for new transactions
 * @param requireRollback whether the application must roll back after a conflict before it can
 *     begin another transaction
 * @param failoverScriptBytesMax how many bytes of a transaction's statements are kept for replay
 *     after a failover
 */
public record ClientOptions(
    List<NodeAddress> seeds,
    String database,
    String user,
    Credentials credentials,
    Map<String, String> properties,
    int connectTimeoutMillis,
    int loginTimeoutMillis,
    int socketTimeoutMillis,
    int failoverTimeoutMillis,
    boolean keepAlive,
    ReadTarget readTarget,
    boolean spread,
    ReadConsistency consistency,
    int maxStalenessMillis,
    TransactionParameters transaction,
    boolean requireRollback,
    int failoverScriptBytesMax) {
  public ClientOptions {
    seeds = List.copyOf(seeds);
    properties = Map.copyOf(properties);
  }
}
