package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.link.Cluster;
import dev.lockstep.jdbc.spi.ReplicaProvider;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The connection over which a local replica polls the cluster for changes. Not thread-safe.
 *
 * <p>The connection has its own {@link Cluster} object. That object tracks the newest data that its
 * connections have read, and the replica's polls must not count as reads by the application.
 */
final class ReplicaUpstream implements ReplicaProvider.Upstream {
  private final ClusterClient client;
  private final Connection connection;
  private long definitionIndex = -1;

  private ReplicaUpstream(ClusterClient client, Connection connection) {
    this.client = client;
    this.connection = connection;
    client.onFeedMoved(moved -> definitionIndex = moved.definitionIndex());
  }

  /**
   * Connects to the cluster.
   *
   * @param clusterId the cluster to which the application is connected
   * @throws ReplicaProvider.ClusterReplacedException if the nodes belong to another cluster
   */
  static ReplicaUpstream connect(ReplicaOptions options, String clusterId) throws SQLException {
    ClusterClient client = ClusterClient.connectIsolated(options.upstream());
    try {
      ReplicaUpstream upstream = new ReplicaUpstream(client, options.toConnection().apply(client));
      if (!client.welcome().clusterId().equals(clusterId)) {
        throw new ReplicaProvider.ClusterReplacedException();
      }
      // Send a dummy request. A node that supports replicas sends a FeedMoved message before its
      // first response, and that message sets definitionIndex.
      client.describe("", 0, true);
      if (upstream.definitionIndex < 0) {
        throw DriverSqlState.NOT_SUPPORTED.exception("a replica needs newer nodes: upgrade them");
      }
      return upstream;
    } catch (SQLException | RuntimeException | Error e) {
      client.abort();
      throw e;
    }
  }

  @Override
  public Connection connection() {
    return connection;
  }

  @Override
  public String identity() {
    return String.join(
        "\n", client.welcome().clusterId(), client.options().database(), client.options().user());
  }

  @Override
  public long logIndex() {
    return client.cluster().appliedIndex();
  }

  @Override
  public long definitionIndex() {
    return definitionIndex;
  }
}
