package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.backup.ArchiveSurvey;
import dev.lockstep.server.backup.BackupException;
import dev.lockstep.server.backup.BackupManifest;
import dev.lockstep.server.backup.BackupManifest.Form;
import dev.lockstep.server.backup.FileFetcher;
import dev.lockstep.server.backup.PointInTime;
import dev.lockstep.server.backup.PointInTime.Target;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.ClusterBackup;
import dev.lockstep.server.state.AppliedState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes that archive, of which two are killed, the leader among them, while one client
 * inserts rows one after another: so every right state has rows without a gap, up to some number.
 */
@Tag("slow")
final class PointInTimeIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int ROWS_BETWEEN = 100;

  @TempDir Path directory;
  private ProcessCluster cluster;
  private final AtomicLong acknowledged = new AtomicLong();
  private volatile boolean ending;

  @Test
  void anyMomentComesBackThoughNodesWereKilled() throws Exception {
    Path archive = directory.resolve("archive");
    ExecutorService threads = Executors.newSingleThreadExecutor();
    try (ProcessCluster started =
        ProcessCluster.start(
            directory,
            3,
            "--election-timeout-millis",
            "3000",
            "--archive",
            archive.toString(),
            "--backup-every",
            "3s",
            "--backup-keep",
            "1000",
            "--snapshot-entries",
            "100")) {
      cluster = started;
      String leader = cluster.awaitLeader(PATIENCE);
      awaitFirstBase();
      Future<?> writer = threads.submit(this::write);
      awaitMoreRows(writer);

      assertThatBackupHoldsWhatWasAcknowledged();

      String follower =
          cluster.nodes().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
      cluster.kill(follower);
      awaitMoreRows(writer);
      cluster.start(follower);
      awaitMoreRows(writer);
      cluster.kill(leader);
      awaitMoreRows(writer);
      cluster.start(leader);
      awaitMoreRows(writer);
      ending = true;
      writer.get();
      SameState.await(cluster, PATIENCE);
      awaitArchived();
      SameState.stopAndCompare(cluster);

      assertThatEachMomentIsExact(archive, cluster.stateFile(leader));
      String lasting =
          cluster.nodes().stream()
              .filter(id -> !id.equals(leader) && !id.equals(follower))
              .findFirst()
              .orElseThrow();
      Path whole =
          directoriesIn(directoriesIn(archive).get(0)).stream()
              .filter(path -> path.getFileName().toString().startsWith(lasting))
              .findFirst()
              .orElseThrow();
      assertThat(ArchiveSurvey.of(whole, FileFetcher.NONE, what -> {}).lines())
          .hasSizeGreaterThan(3)
          .noneMatch(line -> line.contains("missing"));
      assertThatEntriesLeadToTheLastBase(whole);
    } finally {
      threads.shutdownNow();
    }
  }

  private Void write() throws SQLException, InterruptedException {
    try (Connection connection =
            DriverManager.getConnection(cluster.jdbcUrl() + SteadyWriters.PATIENT);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, at BIGINT, r BLOB)");
      while (!ending) {
        statement.executeUpdate(
            "INSERT INTO t(at, r) VALUES (floor(1000 * extract(epoch FROM now())),"
                + " randomblob(200))");
        acknowledged.incrementAndGet();
        // Each restore replays these rows, so their number should not grow with a node's start.
        Thread.sleep(20);
      }
    }
    return null;
  }

  private void awaitMoreRows(Future<?> writer) throws Exception {
    long goal = acknowledged.get() + ROWS_BETWEEN;
    await().atMost(PATIENCE).until(() -> writer.isDone() || acknowledged.get() > goal);
    if (writer.isDone()) {
      // It has seen an exception, and this throws it.
      writer.get();
    }
  }

  /** No moment before it comes back. */
  private void awaitFirstBase() {
    await()
        .atMost(PATIENCE)
        .until(() ->
            cluster.nodes().stream()
                .map(id -> cluster.status(id).orElse(Map.of()))
                .noneMatch(status -> status.getOrDefault("archive.base.index", "").isEmpty()));
  }

  private void awaitArchived() {
    await()
        .atMost(PATIENCE)
        .until(() ->
            cluster.nodes().stream()
                .map(id -> cluster.status(id).orElse(Map.of()))
                .allMatch(status ->
                    "0".equals(status.get("archive.lagMillis"))
                        && "".equals(status.get("archive.failure"))));
  }

  private void assertThatBackupHoldsWhatWasAcknowledged() throws Exception {
    Path file = directory.resolve("backup.db");
    String url = cluster.jdbcUrl();
    String[] address = url.substring(url.indexOf("//") + 2, url.indexOf(',')).split(":");
    long before = acknowledged.get();

    BackupManifest made =
        new ClusterBackup(
                new ClusterBackup.Request(
                    PeerLogin.NOBODY,
                    new InetSocketAddress(address[0], Integer.parseInt(address[1])),
                    ProcessCluster.DATABASE,
                    file,
                    Form.PLAIN,
                    false,
                    64 << 20),
                (doing, done, total) -> {})
            .run();

    // One may be written and not acknowledged yet.
    assertThat(rowsWithoutGap(file)).isBetween(before, acknowledged.get() + 1);
    made.check(file);
  }

  private void assertThatEachMomentIsExact(Path archive, Path last) throws Exception {
    long rows = rowsWithoutGap(last);
    assertThat(rows).isEqualTo(acknowledged.get());
    for (long part = 1; part <= 3; part++) {
      long row = rows * part / 4;
      long time = query(last, "SELECT at FROM t WHERE id = " + row);
      Path file = directory.resolve("at-" + row);

      AppliedState state = restore(archive, Target.time(Instant.ofEpochMilli(time)), file);

      assertThat(rowsWithoutGap(file))
          .isEqualTo(query(last, "SELECT count(*) FROM t WHERE at <= " + time));
      Path again = directory.resolve("index-" + row);
      assertThat(restore(archive, Target.index(state.index()), again)).isEqualTo(state);
      assertThat(ContentComparison.firstDifference(file, again)).isEmpty();
      Path before = directory.resolve("before-" + row);
      restore(archive, Target.index(state.index() - 1), before);
      assertThat(rowsWithoutGap(before)).isBetween(rowsWithoutGap(file) - 1, rowsWithoutGap(file));
    }
    Path end = directory.resolve("end");
    restore(archive, Target.LATEST, end);
    assertThat(rowsWithoutGap(end)).isEqualTo(rows);
    assertThatThrownBy(() -> restore(archive, Target.index(10_000_000), directory.resolve("never")))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining("ends at index");
  }

  /** From the first base backup over all kills to the last one, by the entries alone. */
  private void assertThatEntriesLeadToTheLastBase(Path node) throws Exception {
    List<Path> bases;
    try (Stream<Path> files = Files.list(node)) {
      bases = files.filter(file -> file.toString().endsWith(".db")).sorted().toList();
    }
    assertThat(bases).hasSizeGreaterThan(2);
    AppliedState last =
        BackupManifest.read(BackupManifest.pathFor(bases.get(bases.size() - 1))).state();
    for (Path base : bases.subList(1, bases.size())) {
      Files.delete(base);
    }

    // Its digest is of the results of all commands.
    assertThat(
            restore(node, Target.index(last.index()), directory.resolve(node.getFileName() + "-d")))
        .isEqualTo(last);
  }

  private static AppliedState restore(Path archive, Target target, Path file) throws IOException {
    PointInTime moment = new PointInTime(archive, FileFetcher.NONE, target, state -> {});
    return moment.run(moment.bases(), file);
  }

  private static long rowsWithoutGap(Path file) throws SQLException {
    long rows = query(file, "SELECT count(*) FROM t");
    assertThat(query(file, "SELECT coalesce(max(id), 0) FROM t")).isEqualTo(rows);
    return rows;
  }

  private static long query(Path file, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      assertThat(row.next()).isTrue();
      return row.getLong(1);
    }
  }

  private static List<Path> directoriesIn(Path parent) throws IOException {
    try (Stream<Path> entries = Files.list(parent)) {
      return entries.filter(Files::isDirectory).sorted().toList();
    }
  }
}
