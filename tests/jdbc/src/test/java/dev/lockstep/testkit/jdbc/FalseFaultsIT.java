package dev.lockstep.testkit.jdbc;

import static dev.lockstep.testkit.jdbc.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SQL for which SQLite reports what looks like a fault of the node. */
@Tag("slow")
final class FalseFaultsIT {
  private LocalCluster cluster;
  private Clients clients;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 1);
    cluster.awaitLeader(Duration.ofMinutes(5));
    clients = new Clients(cluster);
    clients.autocommit("CREATE TABLE t (id INTEGER PRIMARY KEY); INSERT INTO t VALUES (1)");
  }

  @AfterEach
  void stop() throws SQLException {
    clients.close();
    cluster.close();
  }

  @Test
  void errorWithoutAMessageIsNoLackOfMemory() {
    assertThatThrownBy(() -> run(clients.begin(), "INSERT INTO t VALUES (lockstep_error(NULL))"))
        .hasFieldOrPropertyWithValue("SQLState", "42000");
  }

  @Test
  void dropThatCascadesIntoAnRTreeStopsNoNode() throws SQLException {
    clients.autocommit(
        """
        CREATE VIRTUAL TABLE r USING rtree(id, a, b);
        CREATE TABLE c (id REFERENCES t ON DELETE CASCADE);
        CREATE TRIGGER g AFTER DELETE ON c BEGIN DELETE FROM r WHERE id = old.id; END;
        INSERT INTO c VALUES (1); INSERT INTO r VALUES (1, 1, 2)
        """);

    assertThatThrownBy(() -> clients.autocommit("DROP TABLE t"))
        .hasFieldOrPropertyWithValue("SQLState", "55006");

    assertThat(clients.autocommit("DELETE FROM t RETURNING id")).containsExactly("1");
  }

  @Test
  void longTextDoesNotMakeAFullTextIndexLookDamaged() throws SQLException {
    clients.autocommit("CREATE VIRTUAL TABLE words USING fts4(a)");
    clients.autocommit("INSERT INTO words VALUES (replace(hex(zeroblob(40000)), '0', 'abc '))");

    assertThat(clients.autocommit("PRAGMA integrity_check(words)")).containsExactly("ok");
  }
}
