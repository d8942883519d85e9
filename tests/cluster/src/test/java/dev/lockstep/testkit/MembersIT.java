package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.SnapshotRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that come and go while the cluster runs. */
@Tag("slow")
final class MembersIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /** Each node is a JVM to start. */
  private static final Duration PROCESS_PATIENCE = Duration.ofMinutes(5);

  @TempDir private Path directory;

  @Test
  void oneNodeBecomesThreeAndTheFirstOneLeavesUnderLoad() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 1)) {
      cluster.awaitLeader(PATIENCE);
      try (SteadyWriters writers = SteadyWriters.startSlow(cluster.jdbcUrl("n1"), 4)) {
        cluster.awaitMembers(PATIENCE, "n1");
        cluster.addNode();
        cluster.addNode();
        cluster.awaitMembers(PATIENCE, "n1", "n2", "n3");
        cluster.addNode();
        cluster.awaitMembers(PATIENCE, "n1", "n2", "n3", "n4");

        cluster.removeNode("n1");
        cluster.awaitMembers(PATIENCE, "n2", "n3", "n4");
        long before = writers.written();
        await().atMost(PATIENCE).until(() -> writers.written() > before + 100);
        writers.endAndCheck();
      }
      await()
          .atMost(PATIENCE)
          .until(() -> cluster.status("n1").fault().contains("n1 was removed from cluster test"));
      cluster.stop("n1");
      assertThatThrownBy(() -> cluster.start("n1")).hasMessageContaining("was removed");
      assertAlike(cluster, "n2", "n3", "n4");
    }
  }

  @Test
  void changesGoOnWhenTheLeaderIsKilledInTheMiddleOfThem() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      cluster.awaitLeader(PATIENCE);
      try (SteadyWriters writers = SteadyWriters.startSlow(cluster.jdbcUrl("n1", "n2"), 4)) {
        cluster.awaitMembers(PATIENCE, "n1", "n2", "n3");
        long founded = version(cluster);
        cluster.addNode();
        await().atMost(PATIENCE).until(() -> version(cluster) > founded);
        String killed = cluster.awaitLeader(PATIENCE);
        cluster.kill(killed);
        cluster.awaitMembers(PATIENCE, "n1", "n2", "n3", "n4");

        // One that is dead is removed while another leader dies; a third of four is enough then.
        cluster.start(killed);
        String gone = killed.equals("n2") ? "n3" : "n2";
        String leader = cluster.awaitLeader(PATIENCE);
        cluster.removeNode(gone);
        if (!leader.equals(gone)) {
          cluster.kill(leader);
          cluster.start(leader);
        }
        String[] left =
            Stream.of("n1", "n2", "n3", "n4").filter(id -> !id.equals(gone)).toArray(String[]::new);
        cluster.awaitMembers(PATIENCE, left);
        cluster.stop(gone);

        for (String id : left) {
          cluster.kill(id);
        }
        for (String id : left) {
          cluster.start(id);
        }
        cluster.awaitMembers(PATIENCE, left);
        writers.endAndCheck();
        assertAlike(cluster, left);
      }
    }
  }

  private static long version(LocalCluster cluster) {
    return cluster.running().stream()
        .mapToLong(id -> Long.parseLong(cluster.status(id).values().get("members.version")))
        .max()
        .orElse(0);
  }

  @Test
  void nodeThatIsKilledWhileItCatchesUpHoldsNobodyUp() throws Exception {
    SnapshotRules slow = new SnapshotRules(200, SnapshotRules.DEFAULT_LOG_BYTES, 2 << 20);
    try (LocalCluster cluster =
        LocalCluster.start(directory, 1, config -> config.withSnapshots(slow))) {
      cluster.awaitLeader(PATIENCE);
      try (Connection connection =
              DriverManager.getConnection(cluster.jdbcUrl("n1") + SteadyWriters.PATIENT);
          Statement statement = connection.createStatement()) {
        statement.execute("CREATE TABLE filling (a BLOB)");
        for (int i = 0; i < 450; i++) {
          statement.execute("INSERT INTO filling VALUES (randomblob(10000))");
        }
        String joining = cluster.addNode();
        await().atMost(PATIENCE).until(() -> members(cluster).contains(joining));
        cluster.kill(joining);
        for (int i = 0; i < 50; i++) {
          assertThat(statement.executeUpdate("INSERT INTO filling VALUES (randomblob(1))"))
              .isEqualTo(1);
        }
        cluster.start(joining);
        cluster.awaitMembers(PATIENCE, "n1", joining);
        assertAlike(cluster, "n1", joining);
      }
    }
  }

  @Test
  void nodeThatIsRemovedWhileItCatchesUpStaysRemoved() throws Exception {
    SnapshotRules slow = new SnapshotRules(200, SnapshotRules.DEFAULT_LOG_BYTES, 1 << 20);
    try (LocalCluster cluster =
        LocalCluster.start(directory, 1, config -> config.withSnapshots(slow))) {
      cluster.awaitLeader(PATIENCE);
      try (Connection connection =
              DriverManager.getConnection(cluster.jdbcUrl("n1") + SteadyWriters.PATIENT);
          Statement statement = connection.createStatement()) {
        statement.execute("CREATE TABLE filling (a BLOB)");
        for (int i = 0; i < 450; i++) {
          statement.execute("INSERT INTO filling VALUES (randomblob(30000))");
        }
      }
      String joining = cluster.addNode();
      await().atMost(PATIENCE).until(() -> members(cluster).contains(joining));

      cluster.removeNode(joining);

      await()
          .atMost(PATIENCE)
          .until(() -> cluster.status(joining).fault().contains(joining + " was removed"));
      cluster.awaitMembers(PATIENCE, "n1");
    }
  }

  /** The driver knows only the first node, which is killed for good. */
  @Test
  void processesThatJoinedGoOnWithoutTheOneThatFoundedTheCluster() throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(directory, 1)) {
      String url = cluster.jdbcUrl();
      cluster.awaitLeader(PROCESS_PATIENCE);
      try (SteadyWriters writers = SteadyWriters.startSlow(url, 4)) {
        cluster.awaitMembers(PROCESS_PATIENCE, "n1");
        cluster.addNode("n1");
        cluster.addNode("n1");
        cluster.awaitMembers(PROCESS_PATIENCE, "n1", "n2", "n3");
        cluster.kill("n1");
        // It has led: the others must find a leader first.
        cluster.removeNode("n1");
        cluster.awaitMembers(PROCESS_PATIENCE, "n2", "n3");
        long before = writers.written();
        await().atMost(PROCESS_PATIENCE).until(() -> writers.written() > before + 100);
        writers.endAndCheck(cluster.jdbcUrl());
      }
    }
  }

  /** A name that stands for several machines, such as that of a headless service. */
  @Test
  void nodeJoinsByWayOfTheOneMachineOfANameThatAnswers() throws Exception {
    Path hosts = directory.resolve("hosts");
    Files.writeString(hosts, "127.0.0.2 nodes.test\n127.0.0.1 nodes.test\n127.0.0.1 localhost\n");
    Map<String, String> names = Map.of("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + hosts);
    try (ProcessCluster cluster = ProcessCluster.start(directory, 1, names)) {
      cluster.awaitLeader(PROCESS_PATIENCE);
      cluster.addNode("n1", "nodes.test");
      cluster.awaitMembers(PROCESS_PATIENCE, "n1", "n2");
    }
  }

  /** The driver knows only the first addresses; in the end nobody is there any more. */
  @Test
  void allNodesMoveOneAfterTheOtherUnderLoad() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      cluster.awaitLeader(PATIENCE);
      try (SteadyWriters writers = SteadyWriters.startSlow(cluster.jdbcUrl(), 4)) {
        for (String id : List.of("n1", "n2", "n3")) {
          cluster.awaitMembers(PATIENCE, "n1", "n2", "n3");
          // The driver learns a new address only from a node that it can still reach.
          long known = writers.written();
          await().atMost(PATIENCE).until(() -> writers.written() > known + 10);
          cluster.stop(id);
          cluster.startElsewhere(id);
        }
        cluster.awaitMembers(PATIENCE, "n1", "n2", "n3");
        long before = writers.written();
        await().atMost(PATIENCE).until(() -> writers.written() > before + 100);
        writers.endAndCheck(cluster.jdbcUrl());
      }
      for (String id : cluster.running()) {
        cluster.stop(id);
      }
      for (String id : List.of("n1", "n2", "n3")) {
        cluster.start(id);
      }
      cluster.awaitMembers(PATIENCE, "n1", "n2", "n3");
      assertAlike(cluster, "n1", "n2", "n3");
    }
  }

  @Test
  void nodeThatWasRemovedWhileItMovedLearnsOfIt() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      cluster.awaitMembers(PATIENCE, "n1", "n2", "n3");
      // A node that has never seen itself in an agreed list is told that it is no member.
      await()
          .atMost(PATIENCE)
          .until(() -> !cluster.status("n3").values().get("members.version").equals("0"));
      cluster.stop("n3");
      cluster.removeNode("n3");
      cluster.awaitMembers(PATIENCE, "n1", "n2");

      cluster.startElsewhere("n3");

      await().atMost(PATIENCE).until(() -> cluster.status("n3").fault().contains("n3 was removed"));
    }
  }

  @Test
  void leaderIsRemovedUnderLoad() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      cluster.awaitLeader(PATIENCE);
      try (SteadyWriters writers = SteadyWriters.startSlow(cluster.jdbcUrl(), 4)) {
        cluster.awaitMembers(PATIENCE, "n1", "n2", "n3");
        String gone = cluster.awaitLeader(PATIENCE);
        String[] left =
            Stream.of("n1", "n2", "n3").filter(id -> !id.equals(gone)).toArray(String[]::new);
        cluster.removeNode(gone);
        cluster.awaitMembers(PATIENCE, left);

        assertThat(cluster.awaitLeader(PATIENCE)).isIn((Object[]) left);
        long before = writers.written();
        await().atMost(PATIENCE).until(() -> writers.written() > before + 100);
        await().atMost(PATIENCE).until(() -> cluster.status(gone).fault().contains("was removed"));
        writers.endAndCheck();
      }
    }
  }

  @Test
  void founderThatHasLostItsDataIsRefusedUntilItIsRemoved() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      cluster.awaitMembers(PATIENCE, "n1", "n2", "n3");
      await().atMost(PATIENCE).until(() -> !incarnations(cluster).contains(""));
      cluster.stop("n3");
      deleteAll(cluster.databaseDirectory("n3").getParent());

      assertThatThrownBy(() -> cluster.start("n3"))
          .hasMessageContaining("n3 is a member of cluster test already")
          .hasMessageContaining("lockstep member remove n3");
      // So it can join with the same directory.
      assertThat(cluster.databaseDirectory("n3").getParent())
          .isDirectoryNotContaining("glob:**node.properties");

      cluster.removeNode("n3");
      cluster.awaitMembers(PATIENCE, "n1", "n2");
      cluster.addNode();
      cluster.awaitMembers(PATIENCE, "n1", "n2", "n4");
    }
  }

  /** Nobody can tell it on its start that it has lost its data. */
  @Test
  void founderThatHasLostItsDataStopsWhenItHearsOfIt() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3)) {
      cluster.awaitMembers(PATIENCE, "n1", "n2", "n3");
      await().atMost(PATIENCE).until(() -> !incarnations(cluster).contains(""));
      cluster.running().forEach(cluster::kill);
      deleteAll(cluster.databaseDirectory("n3").getParent());

      cluster.start("n3");
      cluster.start("n1");
      cluster.start("n2");

      await()
          .atMost(PATIENCE)
          .until(() -> cluster.status("n3").fault().contains("n3 is a member of cluster test"));
      await().atMost(PATIENCE).until(() -> cluster.status("n3").role() == LogStatus.Role.STOPPED);
      cluster.stop("n3");
      assertThatThrownBy(() -> cluster.start("n3")).hasMessageContaining("what it had is not in");
      assertThat(cluster.awaitLeader(PATIENCE)).isIn("n1", "n2");
    }
  }

  private static List<String> incarnations(LocalCluster cluster) {
    return cluster.memberCalls().known().stream()
        .flatMap(known -> known.members().stream().map(ClusterMember::incarnation))
        .toList();
  }

  private static void deleteAll(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private static String members(LocalCluster cluster) {
    return cluster.memberCalls().known().map(known -> known.members().toString()).orElse("");
  }

  /** Waits until these have applied the same, stops them, and compares their files. */
  private static void assertAlike(LocalCluster cluster, String... ids) throws Exception {
    await()
        .atMost(PATIENCE)
        .until(() -> Stream.of(ids).map(id -> cluster.status(id).digest()).distinct().count() == 1);
    List<Path> files = new ArrayList<>();
    for (String id : ids) {
      files.add(cluster.stateFile(id));
      cluster.kill(id);
    }
    for (Path file : files) {
      assertThat(ContentComparison.firstDifference(files.get(0), file)).isEmpty();
    }
  }
}
