package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.Cluster;
import dev.lockstep.jdbc.spi.ReplicaProvider;
import dev.lockstep.protocol.History;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The connection over which a local replica polls the cluster for changes. Not thread-safe.
 *
 * <p>This connection does not share the application's {@link Cluster} object. That object tracks
 * the newest data that the application has seen, and data that only the replica has fetched must
 * not count as seen.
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
   * @param history the history that the application has met there
   * @throws ReplicaProvider.ClusterReplacedException if the nodes belong to another cluster or
   *     history
   */
  static ReplicaUpstream connect(ReplicaOptions options, String clusterId, History history)
      throws SQLException {
    ReplicaOptions.Opened opened = options.upstream().open();
    ClusterClient client = opened.client();
    try {
      ReplicaUpstream upstream = new ReplicaUpstream(client, opened.connection());
      if (!client.welcome().clusterId().equals(clusterId)
          || !client.cluster().history().mayBe(history)) {
        throw new ReplicaProvider.ClusterReplacedException();
      }
      // A node sends FeedMoved before its first response, which sets definitionIndex.
      client.describe("", 0, true);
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
    History history = client.cluster().history();
    // Two foundings from the same member list have the same cluster id.
    String cluster =
        client.welcome().clusterId()
            + (history.name().equals(history.clusterId()) ? "" : " " + history.id());
    return String.join("\n", cluster, client.options().database(), client.options().user());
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
