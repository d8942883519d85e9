package dev.lockstep.testkit.jdbc;

import static dev.lockstep.testkit.jdbc.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A transaction whose first statement waits for a locked row. */
@Tag("slow")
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
  void waitClauseLimitsTheWaitAndLeavesTheTransactionOpen() throws Exception {
    clients.autocommit("CREATE TABLE desk (id INTEGER PRIMARY KEY); INSERT INTO desk VALUES (1)");
    String lock = "SELECT id FROM desk WHERE id = 1 FOR UPDATE WAIT ";
    Connection holder = clients.begin();
    Connection waiter = clients.begin("failoverTimeout=2s");
    run(holder, lock + "60");
    run(waiter, "INSERT INTO desk VALUES (2)");

    assertThatThrownBy(() -> run(waiter, lock + "0"))
        .hasFieldOrPropertyWithValue("SQLState", "55P03");
    // This is longer than one wait in the lock manager, and than the failover timeout.
    assertThatThrownBy(() -> run(waiter, lock + "2.5"))
        .hasFieldOrPropertyWithValue("SQLState", "55P03")
        .hasMessageContaining("within 2500 ms");
    for (String invalid : List.of("", "-1", "soon", "0.0001")) {
      assertThatThrownBy(() -> run(waiter, lock + invalid)).hasMessageContaining("give seconds");
    }

    FutureTask<?> waiting = new FutureTask<>(() -> run(waiter, lock + "300"));
    new Thread(waiting).start();
    await()
        .atMost(Duration.ofMinutes(5))
        .until(() ->
            !clients
                .autocommit("SELECT 1 FROM lockstep.transactions WHERE state = 'waiting'")
                .isEmpty());
    holder.commit();
    waiting.get();
    waiter.commit();
    assertThat(clients.autocommit("SELECT id FROM desk ORDER BY id")).containsExactly("1", "2");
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
