package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.Checkpoint;
import dev.lockstep.server.node.CheckOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The comparison of replicas covers everything, and lets no wrong state win by being copied. */
@Tag("slow")
final class ComparisonIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir Path directory;
  private LocalCluster cluster;

  private void start(int rowsPerSlice) throws Exception {
    CheckOptions checks = new CheckOptions(10_000, 50, 50, rowsPerSlice, 1 << 20);
    cluster = LocalCluster.start(directory, 3, config -> config.withChecks(checks));
    cluster.awaitLeader(PATIENCE);
    execute(
        cluster.jdbcUrl(),
        "CREATE TABLE payment AS WITH RECURSIVE k(id) AS (VALUES (1) UNION ALL SELECT id + 1 FROM k"
            + " WHERE id < 5000) SELECT id FROM k");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void newLeaderContinuesThePass() throws Exception {
    start(1);
    String leader = cluster.awaitLeader(PATIENCE);
    String witness = leader.equals("n1") ? "n2" : "n1";
    List<String> places = new CopyOnWriteArrayList<>();
    cluster.tamper(
        witness,
        command -> {
          if (command instanceof Checkpoint checkpoint) {
            places.add(new String(checkpoint.place(), StandardCharsets.ISO_8859_1));
          }
          return command;
        });
    await()
        .atMost(PATIENCE)
        .until(() -> places.stream().filter(p -> p.contains("payment")).count() > 5);

    places.clear();
    cluster.stop(leader);
    int before = places.size();

    // The first checkpoint may still be the former leader's.
    await().atMost(PATIENCE).until(() -> places.size() > before + 1);
    assertThat(places).allMatch(place -> place.contains("payment"));
  }

  @Test
  void completePassConfirmsACopy() throws Exception {
    start(2_000);
    Path origin = cluster.databaseDirectory("n3").resolve("origin");
    cluster.stop("n3");
    Files.writeString(origin, "n1");
    cluster.start("n3");

    await().atMost(PATIENCE).until(() -> afterAWrite("n3", "checkpoint.origin").equals("n3"));

    assertThat(origin).doesNotExist();
    assertThat(status("n3", "checkpoint.passAgeMillis")).containsOnlyDigits();
  }

  @Test
  void copyOfAWrongStateDoesNotOutvoteTheRightOne() throws Exception {
    start(20_000);
    CatchUp.await(cluster, PATIENCE);
    cluster.stop("n2");
    execute(
        "jdbc:sqlite:" + cluster.stateFile("n1") + "?busy_timeout=60000",
        "DELETE FROM payment WHERE id = 2");
    cluster.rebuild("n3", "a test wants it");
    await().atMost(PATIENCE).until(() -> status("n3", "rebuild.count").equals("1"));
    assertThat(status("n3", "checkpoint.origin")).isEqualTo("n1");
    execute(cluster.jdbcUrl(), "CREATE TABLE later (x)");

    cluster.start("n2");

    await().atMost(PATIENCE).until(() -> !status("n2", "fault").isEmpty());
    assertThat(status("n2", "fault")).contains("no majority", "n3 has an unconfirmed copy");
    assertThat(status("n2", "rebuild")).isEmpty();
  }

  /** Writes first, because an unchanged database is not compared again. */
  private String afterAWrite(String node, String key) throws SQLException {
    execute(cluster.jdbcUrl(), "UPDATE payment SET id = 1 WHERE rowid = 1");
    return status(node, key);
  }

  private String status(String node, String key) {
    return cluster.status(node).values().get(key);
  }

  private static void execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
