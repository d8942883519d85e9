package dev.lockstep.web;

import dev.lockstep.server.web.WebOptions;
import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.web.server.ClusterAddress;
import dev.lockstep.web.server.WebLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Web ports for tests, whose timeouts no slow machine reaches. */
public final class TestPorts {
  public static final Duration PATIENCE = Duration.ofMinutes(5);

  private TestPorts() {}

  static WebLimits limits(int connections) {
    return new WebLimits(
        1_000, connections, 128 << 20, PATIENCE, PATIENCE, PATIENCE, PATIENCE, PATIENCE);
  }

  /** The addresses in a JDBC URL. */
  static List<String> nodesOf(String jdbcUrl) {
    return List.of(jdbcUrl.split("/")[2].split(","));
  }

  public static WebPort open(LocalCluster cluster) throws IOException {
    return open(cluster, limits(100));
  }

  static WebPort open(LocalCluster cluster, WebLimits limits) throws IOException {
    return open(cluster, WebOptions.loopback(0), limits);
  }

  static WebPort open(LocalCluster cluster, WebOptions options, WebLimits limits)
      throws IOException {
    return WebPort.open(options, new ClusterAddress(nodesOf(cluster.jdbcUrl()), null), limits);
  }

  /** A cluster that has a leader. */
  static LocalCluster startCluster(Path directory, int nodes) throws Exception {
    LocalCluster cluster = LocalCluster.start(directory, nodes);
    cluster.awaitLeader(PATIENCE);
    return cluster;
  }

  /** One node, which leads a database in SQLite's mode. */
  static LocalCluster startInSqliteMode(Path directory) throws Exception {
    LocalCluster cluster = LocalCluster.startInSqliteMode(directory, 1);
    cluster.awaitLeader(PATIENCE);
    return cluster;
  }
}
