package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A write that no member can apply fails for its author alone. */
@Timeout(600)
@EnabledOnOs(OS.LINUX)
@Tag("slow")
final class VoidedWriteIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** Uses up the counter through a row that it ignores, which SQLite reports as a full disk. */
  private static final String FATAL =
      "INSERT OR IGNORE INTO tag VALUES (~(1 << 63), 'a'), (NULL, 'secret')";

  @TempDir private Path directory;

  @Test
  void clusterGoesOnWithPresentAbsentAndNewMembers() throws Exception {
    try (LocalCluster cluster = LocalCluster.startInSqliteMode(directory, 3)) {
      String url = cluster.jdbcUrl();
      cluster.awaitLeader(PATIENCE);
      assertThat(
              outcome(url, "CREATE TABLE tag (id INTEGER PRIMARY KEY AUTOINCREMENT, name UNIQUE)"))
          .isEqualTo("ok");
      assertThat(outcome(url, "INSERT INTO tag (name) VALUES ('a')")).isEqualTo("ok");
      assertThat(outcome(url, FATAL)).startsWith("58000");
      assertThat(outcome(url, "INSERT INTO tag (name) VALUES ('b')")).isEqualTo("ok");

      cluster.stop("n3");
      CompletableFuture<String> author = CompletableFuture.supplyAsync(() -> outcome(url, FATAL));
      await().atMost(PATIENCE).until(() -> value(cluster, "n1", "stuck").contains("agree: n3"));
      assertThat(value(cluster, "n1", "stuck"))
          .contains("INSERT OR IGNORE INTO tag")
          .doesNotContain("secret", "--skip-entry");
      assertThat(author).isNotDone();
      cluster.stop("n1");
      cluster.kill("n2");
      for (String id : List.of("n1", "n2", "n3")) {
        cluster.start(id);
      }
      assertThat(author.get()).startsWith("58000");

      String added = cluster.addNode();
      assertThat(outcome(url, "INSERT INTO tag (name) VALUES ('c')")).isEqualTo("ok");
      await()
          .atMost(PATIENCE)
          .until(() ->
              cluster.running().stream().map(id -> cluster.status(id).digest()).distinct().count()
                  == 1);
      assertThat(value(cluster, added, "void.indexes").split(",")).hasSize(2);
      assertThat(cluster.running()).allMatch(id -> value(cluster, id, "rebuild.count").equals("0"));
    }
  }

  @Test
  void vacuumWithoutTemporaryRoomIsRefused() throws Exception {
    Path temporary = directory.resolve("temporary");
    try (SmallDisk disk = SmallDisk.mount(temporary, 1);
        ProcessCluster cluster =
            ProcessCluster.start(directory, 1, Map.of("SQLITE_TMPDIR", temporary.toString()))) {
      cluster.awaitLeader(PATIENCE);
      String url = cluster.jdbcUrl();
      assertThat(outcome(url, "CREATE TABLE t (v)")).isEqualTo("ok");
      // More than SQLite's page cache holds.
      for (int i = 0; i < 6; i++) {
        assertThat(outcome(url, "INSERT INTO t VALUES (zeroblob(8000000))")).isEqualTo("ok");
      }

      assertThat(outcome(url, "VACUUM")).startsWith("53100 VACUUM was not run");

      assertThat(outcome(url, "INSERT INTO t VALUES (1)")).isEqualTo("ok");
      assertThat(disk.freeBytes()).isPositive();
    }
  }

  private static String value(LocalCluster cluster, String id, String key) {
    return cluster.status(id).values().getOrDefault(key, "");
  }

  /** Returns "ok", or the SQLSTATE and the message. */
  static String outcome(String url, String sql) {
    try (Connection connection = DriverManager.getConnection(url + "?failoverTimeout=400s");
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return "ok";
    } catch (SQLException e) {
      return e.getSQLState() + " " + e.getMessage();
    }
  }
}
