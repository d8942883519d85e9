package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs a database up, and sets it back, while CREATE INDEX CONCURRENTLY runs. */
@Tag("slow")
final class IndexBuildRestoreIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String TABLE =
      """
      CREATE TABLE t (id INT PRIMARY KEY, v TEXT);
      INSERT INTO t SELECT i, 'value ' || i * 7919 % 200003 FROM generate_series(1, 200000) i
      """;

  @TempDir private Path directory;
  private String node;

  @Test
  void theIndexHasTheRestoredRows() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory.resolve("nodes"), 1)) {
      cluster.awaitLeader(PATIENCE);
      node = cluster.jdbcUrl("n1").replaceAll(".*//|/.*", "");
      sql("shop", TABLE);
      CompletableFuture<?> build =
          CompletableFuture.runAsync(() -> sql("shop", "CREATE INDEX CONCURRENTLY by_v ON t (v)"));
      await()
          .atMost(PATIENCE)
          .until(() -> sql("shop", "SELECT name FROM lockstep.index_builds").contains("by_v"));

      String state = directory + "/state.db";
      String plain = directory + "/plain.db";
      ProgramRun.expecting(0, "backup", node, state, "--with-system-tables");
      ProgramRun.expecting(0, "backup", node, plain);
      sql("shop", "UPDATE t SET v = 'wrong' WHERE id < 100");
      ProgramRun.expecting(0, "restore", state, "--into", node + "/shop", "--set-back");
      ProgramRun.expecting(0, "restore", plain, "--into", node + "/copy");
      build.get();

      assertThat(countOfShadows(state)).as("the backup has met the build").isOne();
      assertThat(countOfShadows(plain)).isZero();
      assertThat(sql("shop", "SELECT count(*) FROM t INDEXED BY by_v WHERE v > 'w'").lines())
          .endsWith("0");
      for (String database : List.of("shop", "copy")) {
        assertThat(sql(database, "PRAGMA integrity_check").lines()).endsWith("ok");
      }
      await().atMost(PATIENCE).until(() -> countOfShadows(cluster.stateFile("n1")) == 0);
    }
  }

  private static int countOfShadows(Object file) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT count(*) FROM sqlite_schema WHERE type = 'table' AND name GLOB"
                    + " '*shadow*'")) {
      row.next();
      return row.getInt(1);
    }
  }

  private String sql(String database, String script) {
    return ProgramRun.expecting(0, "sql", node + "/" + database, "--format", "csv", "-c", script)
        .out();
  }
}
