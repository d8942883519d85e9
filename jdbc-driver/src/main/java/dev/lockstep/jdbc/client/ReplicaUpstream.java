package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.spi.ReplicaProvider;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The connection that keeps a replica current. It has a {@link Cluster} of its own, so that its
 * polls do not count as reads of the application. Used by one thread.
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
   * @param application what the application's connections know about the cluster
   */
  static ReplicaUpstream connect(ReplicaOptions options, Cluster application) throws SQLException {
    ClusterClient client = ClusterClient.connectIsolated(options.upstream());
    try {
      ReplicaUpstream upstream = new ReplicaUpstream(client, options.toConnection().apply(client));
      upstream.detectRestore(application);
      if (upstream.definitionIndex < 0) {
        throw SqlState.NOT_SUPPORTED.exception("a replica needs newer nodes: upgrade them");
      }
      return upstream;
    } catch (SQLException | RuntimeException | Error e) {
      client.abort();
      throw e;
    }
  }

  /**
   * A cluster that was restored from a backup has gone back to a lower term and log index. The
   * application must forget the higher ones, or its reads would wait for them.
   */
  private void detectRestore(Cluster application) throws SQLException {
    if (application.isDeposed(client.welcome().topology())) {
      application.forgetTopology();
    }
    long seen = application.appliedIndex();
    if (readLatestIndex() < seen) {
      application.forgetLogIndexes();
      // Read again, to cover what the application has written to the restored cluster meanwhile.
      application.applied(readLatestIndex(), null);
    }
  }

  /** Queries the schema, because such a read never passes a write that is still being applied. */
  private long readLatestIndex() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("SELECT count(*) FROM sqlite_schema");
    }
    return logIndex();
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
