package dev.lockstep.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.TestNodes;
import dev.lockstep.server.node.membership.KnownCluster;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes are to found a cluster; the third comes when another one is lost already. */
@Tag("slow")
final class FoundingIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir private Path directory;
  private List<Member> members;
  private final Map<String, LockstepNode> nodes = new TreeMap<>();

  @BeforeEach
  void listMembers() throws Exception {
    members = TestNodes.firstOf(directory, 3).members();
  }

  @AfterEach
  void killAll() {
    nodes.values().forEach(LockstepNode::kill);
  }

  private void found(String id) throws Exception {
    nodes.put(id, LockstepNode.start(new NodeConfig("shops", id, members, directory.resolve(id))));
  }

  @Test
  void nodeThatWasFirstStartedWithAnotherListIsToldToBeginAnew() throws Exception {
    Member right = members.get(0);
    Member mistyped = new Member("n1", right.host(), right.clientPort(), right.raftPort());
    Path data = directory.resolve("n1");
    LockstepNode.start(
            new NodeConfig("shops", "n1", List.of(mistyped, members.get(1), members.get(2)), data))
        .kill();
    found("n2");
    found("n3");

    NodeConfig stored = KnownCluster.stored(data);
    nodes.put(
        "n1",
        LockstepNode.start(
            new NodeConfig("shops", "n1", stored.with(right), data).withOrigin(stored.origin())));

    await()
        .atMost(PATIENCE)
        .until(() ->
            CommandRun.of("status", address("n2"))
                .out()
                .contains("n1: this node was first started with other --members than n"));
  }

  private void restart(String id) throws Exception {
    nodes.put(id, LockstepNode.start(KnownCluster.stored(directory.resolve(id))));
  }

  private void kill(String id) {
    nodes.remove(id).kill();
  }

  private String address(String id) {
    Member member = members.stream().filter(m -> m.id().equals(id)).findFirst().orElseThrow();
    return member.host() + ":" + member.clientPort();
  }

  @Test
  void statusSaysForWhomTheClusterWaitsAndWhatAPersonCanDo() throws Exception {
    found("n1");
    found("n2");
    await()
        .atMost(PATIENCE)
        .until(() -> nodes.values().stream().allMatch(node -> node.status().appliedIndex() > 1));
    kill("n1");
    kill("n2");

    restart("n1");
    found("n3");

    await()
        .atMost(PATIENCE)
        .until(() ->
            CommandRun.of("status", address("n3"))
                .out()
                .contains("no leader can be elected without n2: n3 has no data yet"));
    assertThat(nodes.values()).noneMatch(node -> node.status().leads());

    kill("n1");
    kill("n3");
    String data = directory.resolve("n1").toString();
    assertThat(CommandRun.of("recover", "--data", data, "--lose-what-the-others-had").exitCode())
        .isZero();
    restart("n1");
    nodes.put(
        "n3",
        LockstepNode.start(
            KnownCluster.join(
                PeerLogin.NOBODY,
                List.of(new InetSocketAddress("127.0.0.1", members.get(0).clientPort())),
                members.get(2),
                directory.resolve("n3-anew"),
                false,
                false)));
    await()
        .atMost(PATIENCE)
        .until(() ->
            CommandRun.of("member", "list", address("n1")).out().matches("(?s).*n3 +voter.*"));
  }
}
