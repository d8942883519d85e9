package dev.lockstep.testkit.jdbc;

import static dev.lockstep.testkit.jdbc.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A transaction whose first statement waits for a locked row. */
final class RowWaitIT {
  @TempDir static Path directory;
  private static LocalCluster cluster;
  private final Clients clients = new Clients(cluster);

  @BeforeAll
  static void startNodes() throws Exception {
    cluster = LocalCluster.start(directory, 1);
  }

  @AfterAll
  static void stopNodes() {
    cluster.close();
  }

  @AfterEach
  void disconnect() throws SQLException {
    clients.close();
  }

  @Test
  void rollbackAfterTheTimeoutEndsItOnTheLeader() throws SQLException {
    clients.autocommit("CREATE TABLE seat (id INTEGER PRIMARY KEY); INSERT INTO seat VALUES (1)");
    String lock = "SELECT id FROM seat WHERE id = 1 FOR UPDATE";
    String open = "SELECT count(*) FROM lockstep.transactions";
    Connection waiter = clients.begin("failoverTimeout=500ms");
    run(clients.begin(), lock);

    assertThatThrownBy(() -> run(waiter, lock)).hasFieldOrPropertyWithValue("SQLState", "55P03");
    assertThat(clients.autocommit(open)).containsExactly("2");
    waiter.rollback();

    assertThat(clients.autocommit(open)).containsExactly("1");
  }
}
