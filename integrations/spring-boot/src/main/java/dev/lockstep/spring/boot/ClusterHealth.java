package dev.lockstep.spring.boot;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.TreeMap;
import javax.sql.DataSource;

/**
 * The cluster is UP while it answers queries, which requires only a majority of the nodes. The
 * details list each node's role, and so show which nodes are down.
 */
final class ClusterHealth {
  static final String FAILURE = "the cluster does not answer";

  /**
   * The health query's timeout: shorter than that of most health probes, but longer than a leader
   * election (about 1 s).
   */
  private static final int TIMEOUT_SECONDS = 5;

  private static final String NODES =
      "SELECT node_id, coalesce(role, 'unreachable') AS role, fault FROM lockstep.nodes";

  private ClusterHealth() {}

  /** Returns the details, or throws if the cluster is down. */
  static Map<String, Object> details(DataSource dataSource) throws SQLException {
    Map<String, String> nodes = new TreeMap<>();
    try (Connection connection = dataSource.getConnection();
        Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(TIMEOUT_SECONDS);
      try (ResultSet rows = statement.executeQuery(NODES)) {
        while (rows.next()) {
          nodes.put(rows.getString("node_id"), state(rows));
        }
      }
    }
    return Map.of("nodes", nodes);
  }

  private static String state(ResultSet node) throws SQLException {
    String fault = node.getString("fault");
    String role = node.getString("role");
    return fault == null || fault.isEmpty() ? role : role + ": " + fault;
  }
}
