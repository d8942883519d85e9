package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.disk.DiskWatch;
import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.health.Problem;
import dev.lockstep.server.health.ProblemKind;
import dev.lockstep.server.node.NodeHealth;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.runtime.HostedDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Disks whose syncs hang, are slow or fail, and what applications and operators see. */
@Timeout(600)
final class FailedDiskIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final DiskWatch.Sync ERROR =
      () -> {
        throw new IOException("Input/output error");
      };

  @TempDir Path directory;
  private final CountDownLatch mended = new CountDownLatch(1);
  private final DiskWatch.Sync hang = () -> Uninterruptibles.awaitUninterruptibly(mended);
  private final DiskWatch.Sync slow =
      () -> {
        var unused = Uninterruptibles.awaitUninterruptibly(mended, 2, TimeUnit.SECONDS);
      };
  private LocalCluster cluster;
  private List<String> urls;
  private int rows;

  private void start(int nodes, boolean further) throws Exception {
    cluster = LocalCluster.start(directory, nodes, each -> each.withElectionTimeoutMillis(3_000));
    cluster.awaitLeader(PATIENCE);
    urls =
        further
            ? List.of(cluster.jdbcUrl(), cluster.createDatabase("billing"))
            : List.of(cluster.jdbcUrl());
    executeInAll("CREATE TABLE t (id INTEGER PRIMARY KEY)");
    insert();
    awaitHealthy();
  }

  @AfterEach
  void close() {
    mend();
    cluster.close();
  }

  @Test
  @Tag("slow")
  void hungLeaderGivesWayAndReturnsWithItsDisk() throws Exception {
    start(3, true);
    String hung = cluster.awaitLeader(PATIENCE);
    try (Connection open = connect(cluster.jdbcUrl());
        Statement statement = open.createStatement()) {
      statement.execute("CREATE TABLE other (id INTEGER PRIMARY KEY)");
      open.setAutoCommit(false);
      statement.execute("INSERT INTO other VALUES (1)");

      disk(hung).simulate(hang);

      insert();
      open.commit();
    }
    assertThat(cluster.awaitLeader(PATIENCE)).isNotEqualTo(hung);
    assertThat(failingDisks()).extracting(Problem::node).containsExactly(hung);
    assertLiveButNotReady(hung);

    mend();
    awaitHealthy();
    assertAllNodesHaveTheRows();
  }

  @Test
  @Tag("slow")
  void hungFollowerOfAnIdleDatabaseDoesNotCountForTheMajority() throws Exception {
    start(3, false);
    String leader = cluster.awaitLeader(PATIENCE);
    List<String> followers = cluster.running().stream().filter(id -> !id.equals(leader)).toList();

    disk(followers.get(0)).simulate(hang);

    await().atMost(PATIENCE).until(() -> !failingDisks().isEmpty());
    assertThat(report().quorums().get(0).dependsOn(followers.get(1))).isTrue();
    assertThat(report().quorums().get(0).dependsOn(followers.get(0))).isFalse();
    assertLiveButNotReady(followers.get(0));
    insert();
    assertThat(count(cluster.jdbcUrl(followers.get(0)))).isEqualTo(rows);

    mend();
    awaitHealthy();
    assertAllNodesHaveTheRows();
  }

  @Test
  @Tag("slow")
  void slowLeaderStaysWhileAllDisksAreSlowAndHandsOverWhenTheOthersWork() throws Exception {
    start(3, false);
    String leader = cluster.awaitLeader(PATIENCE);
    long term = cluster.status(leader).term();

    cluster.running().forEach(id -> disk(id).simulate(slow));

    await().atMost(PATIENCE).until(() -> failingDisks().size() == 3);
    insert();
    assertThat(cluster.status(leader).term()).isEqualTo(term);
    assertThat(failingDisks())
        .filteredOn(problem -> problem.cause().contains("It stays the leader"))
        .extracting(Problem::node)
        .containsExactly(leader);

    cluster.running().stream()
        .filter(id -> !id.equals(leader))
        .forEach(id -> disk(id).simulate(() -> {}));
    await().atMost(PATIENCE).until(() -> !cluster.leader().orElse(leader).equals(leader));
    insert();
    mend();
    awaitHealthy();
  }

  @Test
  @Tag("slow")
  void copiesOfAllDatabasesReopenAfterAnErrorHasPassed() throws Exception {
    start(3, true);
    String failing = cluster.awaitLeader(PATIENCE);

    disk(failing).simulate(ERROR);

    insert();
    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(report().problems())
                .filteredOn(problem -> problem.node().equals(failing))
                .extracting(Problem::kind)
                .containsExactly(
                    ProblemKind.COPY_OUT_OF_SERVICE,
                    ProblemKind.COPY_OUT_OF_SERVICE,
                    ProblemKind.DISK_FAILING));
    assertLiveButNotReady(failing);

    mend();
    awaitHealthy();
    assertAllNodesHaveTheRows();
  }

  @Test
  void onlyCopyReopensOnceNothingElseHasItsFileOpen() throws Exception {
    start(1, false);
    HostedDatabase copy = cluster.node("n1").databases().first();

    try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + cluster.stateFile("n1"));
        Statement statement = other.createStatement()) {
      statement.execute("SELECT count(*) FROM t");
      copy.latest().log().fail("Input/output error");

      await().atMost(PATIENCE).until(() -> copy.problem().contains("when nothing has"));
      assertLiveButNotReady("n1");
    }

    await().atMost(PATIENCE).until(() -> copy.problem().isEmpty());

    insert();
    assertAllNodesHaveTheRows();
  }

  private DiskWatch disk(String id) {
    return cluster.node(id).databases().first().latest().replica().disks().log();
  }

  private void mend() {
    cluster.running().forEach(id -> disk(id).simulate(() -> {}));
    mended.countDown();
  }

  private ClusterReport report() {
    return ClusterReport.collect(
        ClusterReport.Asker.once(PeerLogin.NOBODY, 30_000),
        cluster.node("n1").databases().first().members().all().stream()
            .map(member -> new Topology.Member(member.id(), member.host(), member.clientPort()))
            .toList());
  }

  private List<Problem> failingDisks() {
    return report().problems().stream()
        .filter(problem -> problem.kind() == ProblemKind.DISK_FAILING)
        .toList();
  }

  private void awaitHealthy() {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> assertThat(report().problems()).isEmpty());
  }

  private void assertLiveButNotReady(String id) {
    NodeHealth health = cluster.node(id).health(800);
    assertThat(health.live()).as("live").isTrue();
    assertThat(health.ready()).as("ready").isFalse();
  }

  private void insert() throws SQLException {
    executeInAll("INSERT INTO t VALUES (" + ++rows + ")");
  }

  private void executeInAll(String sql) throws SQLException {
    for (String url : urls) {
      try (Connection connection = connect(url);
          Statement statement = connection.createStatement()) {
        statement.execute(sql);
      }
    }
  }

  private void assertAllNodesHaveTheRows() throws SQLException {
    for (String url : urls) {
      assertThat(count(url)).isEqualTo(rows);
    }
    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(
                    cluster.running().stream()
                        .map(id -> cluster.node(id).databases().all())
                        .map(all -> all.stream().map(FailedDiskIT::digest).toList())
                        .distinct())
                .hasSize(1));
  }

  private static String digest(HostedDatabase copy) {
    return copy.latest().status().digest();
  }

  private static int count(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM t")) {
      row.next();
      return row.getInt(1);
    }
  }

  private static Connection connect(String url) throws SQLException {
    return DriverManager.getConnection(url + SteadyWriters.PATIENT);
  }
}
