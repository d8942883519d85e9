package dev.lockstep.cli.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.backup.BackupSource;
import dev.lockstep.server.backup.PointInTime;
import dev.lockstep.server.backup.PointInTime.Target;
import dev.lockstep.testkit.ProcessCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that archives into a bucket, which is away for a while, and is killed meanwhile. */
@Tag("slow")
final class ArchiveInBucketIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String NODE = "n1";
  private static final int ROWS = 40;

  @TempDir Path directory;
  private ProcessCluster cluster;

  @Test
  void everyMomentComesBackThoughTheBucketWasAwayAndTheNodeKilled() throws Exception {
    try (S3Server server = S3Server.start(directory, "shop");
        ProcessCluster started =
            ProcessCluster.start(
                directory,
                1,
                server.environment(),
                "--archive",
                "s3://shop/archive",
                "--backup-every",
                "3s",
                "--backup-keep",
                "1000",
                "--snapshot-entries",
                "30")) {
      cluster = started;
      cluster.awaitLeader(PATIENCE);
      // No moment before the first base backup comes back.
      await()
          .atMost(PATIENCE)
          .until(() -> !status().getOrDefault("archive.base.index", "").isEmpty());
      execute("CREATE TABLE t(id INTEGER PRIMARY KEY)");
      insertRows();
      awaitStored();
      long early = Long.parseLong(status().get("archive.index"));

      Path bucket = server.bucket("shop");
      Path away = directory.resolve("away");
      Files.move(bucket, away);
      insertRows();
      awaitFailure();
      cluster.kill(NODE);
      cluster.start(NODE);
      cluster.awaitLeader(PATIENCE);
      insertRows();
      awaitFailure();
      Files.move(away, bucket);
      awaitStored();
      cluster.kill(NODE);

      String url = "s3://shop/archive?endpoint=" + server.endpoint();
      try (Credentials right = new Credentials(S3Server.KEY, S3Server.SECRET)) {
        assertThat(rowsAt(url, Target.LATEST)).isEqualTo(3 * ROWS);
        assertThat(rowsAt(url, Target.index(early))).isEqualTo(ROWS);
        assertThat(rowsAt(url, Target.index(early / 2))).isBetween(1L, ROWS - 1L);

        CommandRun survey = CommandRun.of("restore", "--archive", url, "--verify");
        assertThat(survey.exitCode()).as(survey.err()).isZero();
        assertThat(survey.out()).startsWith("s3://shop/archive/test/n1-").doesNotContain("missing");
      }
    }
  }

  private Map<String, String> status() {
    return cluster.status(NODE).orElse(Map.of());
  }

  private void awaitStored() {
    await()
        .atMost(PATIENCE)
        .until(() -> {
          Map<String, String> status = status();
          return "0".equals(status.get("archive.lagMillis"))
              && "".equals(status.get("archive.failure"));
        });
  }

  private void awaitFailure() {
    await()
        .atMost(PATIENCE)
        .until(() ->
            status().getOrDefault("archive.failure", "").contains("there is no bucket shop")
                && !"0".equals(status().get("archive.lagMillis")));
  }

  private void insertRows() throws SQLException {
    for (int i = 0; i < ROWS; i++) {
      execute("INSERT INTO t DEFAULT VALUES");
    }
  }

  private void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private long rowsAt(String url, Target target) throws Exception {
    Path file = directory.resolve("restored-" + target.index() + ".db");
    try (BackupSource source = BackupSource.ofArchive(url, directory)) {
      PointInTime moment = new PointInTime(source.path(), source, target, state -> {});
      moment.run(moment.bases(), file);
    }
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*), max(id) FROM t")) {
      assertThat(row.next()).isTrue();
      assertThat(row.getLong(2)).isEqualTo(row.getLong(1));
      return row.getLong(1);
    }
  }
}
