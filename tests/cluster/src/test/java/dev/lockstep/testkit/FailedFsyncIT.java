package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A leader's disk that refuses to make its log durable. A library that fails fsync is compiled and
 * loaded into the nodes; without a C compiler, or where LD_PRELOAD means nothing, the test is left
 * out.
 */
@Tag("slow")
final class FailedFsyncIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir Path directory;
  private final ExecutorService threads = Executors.newSingleThreadExecutor();
  private final AtomicBoolean enough = new AtomicBoolean();
  private final AtomicLong acknowledged = new AtomicLong();

  @AfterEach
  void end() {
    enough.set(true);
    threads.shutdownNow();
  }

  @Test
  void leaderWithAFailedFsyncStopsAndReopensAndNothingIsLost() throws Exception {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "LD_PRELOAD needs Linux");
    assumeTrue(FaultyFsync.hasCompiler(), "cc is not installed");
    FaultyFsync fsync = new FaultyFsync(directory);
    try (ProcessCluster cluster = ProcessCluster.start(directory, 3, fsync.compile())) {
      cluster.awaitLeader(PATIENCE);
      execute(cluster, "CREATE TABLE note (id INTEGER PRIMARY KEY)");
      Future<Long> writer =
          threads.submit((Callable<Long>) () -> write(cluster.jdbcUrl() + SteadyWriters.PATIENT));
      awaitProgress();
      String failing = cluster.awaitLeader(PATIENCE);

      fsync.begin(failing, FaultyFsync.Mode.FAIL_IN_LOG);

      await().atMost(PATIENCE).until(() -> isStopped(cluster, failing));
      awaitProgress();
      assertThat(cluster.awaitLeader(PATIENCE)).isNotEqualTo(failing);
      fsync.end(failing);
      await()
          .atMost(PATIENCE)
          .until(() ->
              cluster.status(failing).filter(status -> "".equals(status.get("fault"))).isPresent());
      awaitProgress();
      enough.set(true);
      long written = writer.get();
      assertThat(count(cluster)).isEqualTo(written);
      assertFilesAreEqual(cluster);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void leaderWithAHungDiskGivesWayAlthoughItCannotApplyARemoval(int nodes) throws Exception {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "LD_PRELOAD needs Linux");
    assumeTrue(FaultyFsync.hasCompiler(), "cc is not installed");
    FaultyFsync fsync = new FaultyFsync(directory);
    try (ProcessCluster cluster =
        ProcessCluster.start(directory, nodes, fsync.compile(), "--election-timeout-millis=3000")) {
      cluster.awaitMembers(PATIENCE, cluster.nodes().toArray(String[]::new));
      execute(cluster, "CREATE TABLE note (id INTEGER PRIMARY KEY)");
      String hung = cluster.awaitLeader(PATIENCE);
      String leaving = hung.equals("n1") ? "n2" : "n1";

      fsync.begin(hung, FaultyFsync.Mode.HANG);
      try {
        cluster.removeNode(leaving);
      } catch (IOException e) {
        // The others apply the removal, but the leader cannot tell.
      }

      await().atMost(PATIENCE).until(() -> !cluster.awaitLeader(PATIENCE).equals(hung));
      execute(cluster, "INSERT INTO note VALUES (1)");
      assertThat(count(cluster)).isEqualTo(1);
    }
  }

  private static boolean isStopped(ProcessCluster cluster, String id) {
    Map<String, String> status = cluster.status(id).orElse(Map.of());
    return "STOPPED".equals(status.get("role")) && !status.getOrDefault("fault", "").isEmpty();
  }

  private long write(String url) throws Exception {
    long number = 0;
    try (Connection connection = DriverManager.getConnection(url);
        PreparedStatement insert = connection.prepareStatement("INSERT INTO note VALUES (?)")) {
      while (!enough.get()) {
        insert.setLong(1, ++number);
        assertThat(insert.executeUpdate()).isEqualTo(1);
        acknowledged.incrementAndGet();
      }
    }
    return number;
  }

  private void awaitProgress() {
    long goal = acknowledged.get() + 50;
    await().atMost(PATIENCE).until(() -> acknowledged.get() > goal);
  }

  private static void execute(ProcessCluster cluster, String sql) throws Exception {
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static long count(ProcessCluster cluster) throws Exception {
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM note")) {
      row.next();
      return row.getLong(1);
    }
  }

  private static void assertFilesAreEqual(ProcessCluster cluster) throws Exception {
    SameState.await(cluster, PATIENCE);
    SameState.stopAndCompare(cluster);
  }
}
