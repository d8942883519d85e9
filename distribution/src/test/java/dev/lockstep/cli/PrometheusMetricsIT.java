package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.metrics.MetricsCollector;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.testkit.FreePorts;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a node's work shows in its Prometheus metrics. */
@Tag("slow")
final class PrometheusMetricsIT {
  @TempDir Path data;

  private static double sample(MetricsCollector metrics, String name) {
    Matcher line =
        Pattern.compile("^" + Pattern.quote(name) + " (\\S+)$", Pattern.MULTILINE)
            .matcher(metrics.text());
    assertThat(line.find()).as("%s", name).isTrue();
    return Double.parseDouble(line.group(1));
  }

  @Test
  void workIsCountedAndWhatIsOpenIsShown() throws Exception {
    try (MetricsCollector metrics = MetricsCollector.find().orElseThrow()) {
      assertThat(sample(metrics, "lockstep_up")).isZero();
      NodeConfig.Member member =
          new NodeConfig.Member("n1", "127.0.0.1", FreePorts.find(1).get(0), 0);
      NodeConfig config = new NodeConfig("test", "n1", List.of(member), data);
      try (LockstepNode node = LockstepNode.start(config, metrics)) {
        metrics.of(() -> node.status().values());
        String url = "jdbc:lockstep://127.0.0.1:" + node.clientPort() + "/" + config.database();
        try (Connection connection = DriverManager.getConnection(url);
            Statement statement = connection.createStatement()) {
          work(statement);
          assertThat(sample(metrics, "lockstep_connections")).isPositive();
        }
        assertCounted(metrics);
      }
    }
  }

  private static void work(Statement statement) throws SQLException {
    statement.executeUpdate("CREATE TABLE t(a)");
    statement.executeUpdate("INSERT INTO t VALUES (1)");
    statement.executeQuery("SELECT a FROM t").close();
    assertThatThrownBy(() -> statement.executeQuery("SELECT nothing FROM t"))
        .isInstanceOf(SQLException.class);
    statement.getConnection().setAutoCommit(false);
    statement.executeUpdate("INSERT INTO t VALUES (2)");
    statement.getConnection().commit();
  }

  private static void assertCounted(MetricsCollector metrics) {
    assertThat(sample(metrics, "lockstep_up")).isOne();
    assertThat(sample(metrics, "lockstep_leader")).isOne();
    assertThat(sample(metrics, "lockstep_transactions_waits_total{type=\"row\"}")).isZero();
    assertThat(sample(metrics, "lockstep_request_seconds_count{kind=\"write\"}")).isEqualTo(2);
    assertThat(sample(metrics, "lockstep_request_seconds_count{kind=\"read\"}")).isOne();
    assertThat(sample(metrics, "lockstep_request_seconds_count{kind=\"step\"}")).isOne();
    assertThat(sample(metrics, "lockstep_request_seconds_count{kind=\"commit\"}")).isOne();
    assertThat(sample(metrics, "lockstep_requests_failed_total{sqlstate=\"42703\"}")).isOne();
    // Four entries: the two writes, the opening of the session, and the transaction.
    assertThat(sample(metrics, "lockstep_write_consensus_seconds_count"))
        .isGreaterThanOrEqualTo(4)
        .isEqualTo(sample(metrics, "lockstep_write_apply_seconds_count"));
    assertThat(sample(metrics, "lockstep_apply_entries_total")).isGreaterThanOrEqualTo(4);
    assertThat(sample(metrics, "lockstep_log_applied_index")).isPositive();
    assertThat(sample(metrics, "lockstep_log_appends_total")).isPositive();
    assertThat(sample(metrics, "lockstep_log_append_time_seconds_total")).isPositive();
    assertThat(sample(metrics, "lockstep_disk_free_bytes")).isPositive();
    assertThat(sample(metrics, "lockstep_database_size_bytes")).isPositive();
  }
}
