package dev.lockstep.cli.released;

import static dev.lockstep.cli.released.ReleasedFile.OF_0_5_0;
import static dev.lockstep.cli.released.ReleasedFile.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes upgrade a database of 0.5.0, and lose their leader during its migration. */
@Tag("slow")
final class InterruptedMigrationIT {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final int WRITES_BEFORE_THE_KILL = 3;
  private static final String WIDEN = "ALTER TABLE sale ALTER total TYPE NUMERIC(12,2)";

  /** The OID of each relation, and the names and positions of its columns. */
  private static final String CATALOG =
      """
      SELECT c.oid, c.relname, obj_description(c.oid, 'pg_class'), a.attnum, a.attname
      FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid
      WHERE c.relnamespace = 'public'::regnamespace AND c.relkind IN ('r', 'v') ORDER BY 1, 4
      """;

  @TempDir private Path directory;
  private final AtomicInteger formatMax = new AtomicInteger(FirstFormat.UPGRADE_GUARDS - 1);

  @Test
  void nextLeaderFinishesItAndNoRowChanges() throws Exception {
    StoredState released = StoredState.of(OF_0_5_0.unpack(directory.resolve("released")));
    try (LocalCluster cluster =
        LocalCluster.start(directory, 1, node -> node.withFormatMax(formatMax.get()))) {
      OF_0_5_0.replaceDataOfFirstNode(cluster, directory);
      cluster.awaitMembers(PATIENCE, "n1");
      cluster.addNode();
      cluster.addNode();
      cluster.awaitMembers(PATIENCE, "n1", "n2", "n3");
      OldDatabase database = new OldDatabase(OF_0_5_0, cluster.jdbcUrl());
      List<String> catalog = run(database, CATALOG);
      assertThatOldDefinitionsAreGuarded(database);

      String killed = upgradeAndKillTheLeader(cluster);
      database.awaitMigration();
      cluster.start(killed);

      assertThat(run(database, CATALOG)).isNotEmpty().isEqualTo(catalog);
      long migrated = cluster.status(cluster.awaitLeader(PATIENCE)).appliedIndex();
      for (String node : NODES) {
        await().atMost(PATIENCE).until(() -> cluster.status(node).appliedIndex() >= migrated);
        StoredState state = StoredState.of(directory.resolve(node));
        assertThat(state.rows()).isEqualTo(released.rows());
        assertThat(state.forms()).isEqualTo(StoredState.of(directory.resolve("n1")).forms());
      }
      database.verifyObjects();
      database.verifyMigratedDefinitions();
      run(database, WIDEN);
    }
  }

  @Test
  void migratingNeedsTheRightToChangeTheSchema() throws Exception {
    try (LocalCluster cluster =
        LocalCluster.start(directory, 1, node -> node.withFormatMax(formatMax.get()))) {
      OF_0_5_0.replaceDataOfFirstNode(cluster, directory);
      OldDatabase database = new OldDatabase(OF_0_5_0, cluster.jdbcUrl());
      run(
          database,
          "CREATE USER root SUPERUSER PASSWORD 'of root'; CREATE USER clerk PASSWORD 'of clerk';"
              + " GRANT ALL ON daily, sale TO clerk");

      try (Connection clerk =
          database.connect("dialect=postgresql15&user=clerk&password=of%20clerk")) {
        assertThatThrownBy(() -> Check.run(clerk, "ALTER VIEW daily MIGRATE"))
            .hasFieldOrPropertyWithValue("SQLState", "42501");
      }
    }
  }

  private static void assertThatOldDefinitionsAreGuarded(OldDatabase database) throws SQLException {
    assertThatThrownBy(() -> run(database, WIDEN)).hasFieldOrPropertyWithValue("SQLState", "2BP01");
    try (Connection connection = database.connect()) {
      Check.run(connection, "SET TIME ZONE 'Asia/Tokyo'");
      assertThatThrownBy(() -> Check.run(connection, "SELECT * FROM daily"))
          .hasFieldOrPropertyWithValue("SQLState", "55000");
    }
  }

  /** No client writes meanwhile, so each write is a statement of the migration. */
  private String upgradeAndKillTheLeader(LocalCluster cluster) throws Exception {
    CompletableFuture<Void> reached = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    NODES.forEach(cluster::stop);
    formatMax.set(Command.FORMAT_VERSION);
    try {
      for (String node : NODES) {
        AtomicInteger writes = new AtomicInteger();
        cluster.tamper(
            node,
            command -> {
              if ((command instanceof ExecuteCommand || command instanceof TransactionCommand)
                  && writes.incrementAndGet() == WRITES_BEFORE_THE_KILL) {
                reached.complete(null);
                released.join();
              }
              return command;
            });
        cluster.start(node);
      }
      await().atMost(PATIENCE).until(reached::isDone);
      String leader = cluster.awaitLeader(PATIENCE);
      assertThat(cluster.status(leader).values()).containsEntry("definitions.migrated", "false");
      cluster.partition(leader);
      released.complete(null);
      cluster.kill(leader);
      cluster.heal(leader);
      return leader;
    } finally {
      released.complete(null);
    }
  }

  private static List<String> run(OldDatabase database, String sql) throws SQLException {
    try (Connection connection = database.connect()) {
      return Check.run(connection, sql);
    }
  }
}
