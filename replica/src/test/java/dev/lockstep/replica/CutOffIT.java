package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.localRows;
import static dev.lockstep.replica.Replicas.patiently;
import static dev.lockstep.replica.Replicas.rows;
import static dev.lockstep.replica.Replicas.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.spi.RemoteReason;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a replica answers after it has lost the cluster. */
@Tag("slow")
final class CutOffIT extends ShopFixture {
  @AfterEach
  void restartNode() throws Exception {
    if (cluster.running().isEmpty()) {
      cluster.start("n1");
    }
  }

  @Test
  void localAnswersEndWithinMaxStaleness() throws Exception {
    try (Connection anyAge = readyReplica("readConsistency", "local");
        Connection replica =
            connect(replicaUrl, "maxStaleness", "1s", "failoverTimeout", "100ms")) {
      cluster.kill("n1");
      long cutNanos = System.nanoTime();
      patiently().until(() -> System.nanoTime() - cutNanos > TimeUnit.SECONDS.toNanos(1));

      assertThatThrownBy(() -> rows(replica, NAMES)).isInstanceOf(SQLException.class);
      assertThat(status(anyAge).remoteReads()).containsEntry(RemoteReason.STALE, 1L);
      assertThat(rows(anyAge, NAMES)).containsExactly("tea", "toast");

      cluster.start("n1");
      execute(node, "DELETE FROM product WHERE id = 1");
      patiently().until(() -> localRows(anyAge, NAMES).equals(List.of("toast")));
      assertThat(status(anyAge).copies()).isEqualTo(1);
    }
  }

  @Test
  void writeToAnotherTableNeedsNoConfirmation() throws SQLException {
    try (Connection replica = readyReplica()) {
      execute(replica, "INSERT INTO orders VALUES (2, 'one more')");
      cluster.kill("n1");

      assertThat(rows(replica, NAMES)).containsExactly("tea", "toast");
    }
  }
}
