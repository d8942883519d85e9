package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.LeaderCall;
import dev.lockstep.server.node.membership.KnownCluster;
import dev.lockstep.server.node.runtime.NewCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that is restored from a file, which nodes with empty directories must not outvote. */
@Tag("slow")
final class RestoredClusterIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String CLUSTER = "restored";
  private static final int ROWS = 1_000;

  @TempDir Path directory;
  private final List<Member> members = new ArrayList<>();
  private final List<LockstepNode> nodes = new ArrayList<>();

  @BeforeEach
  void restoreTheFirstNode() throws Exception {
    List<Integer> ports = FreePorts.find(6);
    for (int i = 0; i < 3; i++) {
      members.add(new Member("n" + (i + 1), "127.0.0.1", ports.get(2 * i), ports.get(2 * i + 1)));
    }
    Path file = directory.resolve("backup.db");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, r BLOB)");
      statement.execute(
          "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < "
              + ROWS
              + ") INSERT INTO t SELECT i, randomblob(100) FROM n");
    }
    NodeConfig first =
        new NodeConfig(CLUSTER, "n1", members.subList(0, 1), directory.resolve("n1"));
    NewCluster.create(first, target -> Files.copy(file, target));
    nodes.add(LockstepNode.start(first));
  }

  @AfterEach
  void stop() {
    nodes.forEach(LockstepNode::stop);
  }

  @Test
  void threeNodesGoOnFromIt() throws Exception {
    try (SteadyWriters writers = SteadyWriters.start(url(0), 2)) {
      for (int i = 1; i < 3; i++) {
        Member self = members.get(i);
        nodes.add(
            LockstepNode.start(
                KnownCluster.join(
                    PeerLogin.NOBODY,
                    List.of(new InetSocketAddress("127.0.0.1", members.get(0).clientPort())),
                    self,
                    directory.resolve(self.id()),
                    false,
                    false)));
      }
      await().atMost(PATIENCE).until(this::allThreeVote);
      long before = writers.written();
      await().atMost(PATIENCE).until(() -> writers.written() > before + 100);
      writers.endAndCheck();
    }
    await()
        .atMost(PATIENCE)
        .until(() -> nodes.stream().map(node -> node.status().digest()).distinct().count() == 1);
    List<Path> files = nodes.stream().map(LockstepNode::databaseFile).toList();
    stop();
    assertThat(ContentComparison.firstDifference(files.get(0), files.get(1))).isEmpty();
    assertThat(ContentComparison.firstDifference(files.get(0), files.get(2))).isEmpty();
  }

  /** The other two nodes are started as founders of an empty cluster, and are a majority. */
  @Test
  void emptyNodesWithTheSameListDoNotOutvoteIt() throws Exception {
    for (int i = 1; i < 3; i++) {
      String id = members.get(i).id();
      nodes.add(LockstepNode.start(new NodeConfig(CLUSTER, id, members, directory.resolve(id))));
    }
    await()
        .atMost(PATIENCE)
        .until(() -> nodes.subList(1, 3).stream().anyMatch(node -> node.status().leads()));

    try (Connection connection = DriverManager.getConnection(url(0));
        Statement statement = connection.createStatement()) {
      assertThat(statement.executeUpdate("INSERT INTO t(r) VALUES (1)")).isEqualTo(1);
      try (ResultSet row = statement.executeQuery("SELECT count(*) FROM t")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getLong(1)).isEqualTo(ROWS + 1);
      }
    }
    assertThat(nodes.get(0).status().leads()).isTrue();
  }

  private boolean allThreeVote() {
    try {
      AdminResponse.Members known =
          LeaderCall.ask(
              PeerLogin.NOBODY,
              List.of(new InetSocketAddress("127.0.0.1", members.get(0).clientPort())),
              AdminResponse.Members.class,
              new AdminRequest.GetMembers(),
              1_000);
      return known.settled() && known.members().size() == 3;
    } catch (IOException e) {
      return false;
    }
  }

  private String url(int node) {
    return "jdbc:lockstep://127.0.0.1:" + members.get(node).clientPort() + "/shop";
  }
}
