package dev.lockstep.server.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.cli.CommandRun;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeConfig.Origin;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.TestNodes;
import dev.lockstep.server.node.membership.KnownCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of the members, and what is refused. */
@Tag("slow")
final class MemberCommandIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /**
   * A leader that has lost its majority keeps leading for this long, so the test can still ask it.
   */
  private static final int ELECTION_TIMEOUT_MILLIS = 5_000;

  @TempDir private Path directory;
  private final List<LockstepNode> nodes = new ArrayList<>();
  private Member first;
  private Member second;

  /** The address of a third member, at which no node runs at first. */
  private Member third;

  /**
   * The second node is there before the one that it joins, and waits for it; then it waits until it
   * is added.
   */
  @BeforeEach
  void start() throws Exception {
    List<Member> free = TestNodes.firstOf(directory, 3).members();
    first = free.get(0);
    second = free.get(1);
    third = free.get(2);
    FutureTask<NodeConfig> joining =
        new FutureTask<>(() ->
            KnownCluster.join(
                PeerLogin.NOBODY,
                List.of(new InetSocketAddress("127.0.0.1", first.clientPort())),
                second,
                directory.resolve("n2"),
                false,
                true));
    new Thread(joining, "joining").start();
    nodes.add(
        LockstepNode.start(
            new NodeConfig("shops", "n1", List.of(first), directory.resolve("n1"))
                .withOrigin(Origin.founder())
                .withElectionTimeoutMillis(ELECTION_TIMEOUT_MILLIS)));
    nodes.add(LockstepNode.start(joining.get().withElectionTimeoutMillis(ELECTION_TIMEOUT_MILLIS)));
  }

  @AfterEach
  void stop() {
    nodes.forEach(LockstepNode::kill);
  }

  private static String at(Member member) {
    return member.host() + ":" + member.clientPort();
  }

  private static String text(Member member) {
    return member.id() + "=" + member.host() + ":" + member.raftPort() + ":" + member.clientPort();
  }

  private static CommandRun member(String... args) {
    List<String> all = new ArrayList<>(List.of("member"));
    all.addAll(List.of(args));
    return CommandRun.of(all.toArray(String[]::new));
  }

  private static void assertRefused(String why, String... args) {
    CommandRun run = member(args);
    assertThat(run.err()).startsWith("lockstep: ").contains(why);
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void nodeIsAddedLeadsAndIsRemoved() throws Exception {
    await()
        .atMost(PATIENCE)
        .until(() ->
            CommandRun.of("status", at(second))
                .out()
                .contains("lockstep member add HOST:PORT " + text(second)));
    CommandRun added = member("add", at(first), text(second));
    assertThat(added.err()).isEmpty();
    assertThat(added.out()).containsPattern("n1 +leader").containsPattern("n2 +voter");

    CommandRun transferred = member("transfer", at(first), "n2");
    assertThat(transferred.err()).isEmpty();
    assertThat(transferred.out()).contains("n2 leads");

    // Send the command to the node that is being removed.
    CommandRun removed = member("remove", at(second), "n2");
    assertThat(removed.err()).isEmpty();
    assertThat(removed.out()).containsPattern("n1 +leader").doesNotContain("n2");
    await()
        .atMost(PATIENCE)
        .until(() ->
            CommandRun.of("status", at(second))
                .out()
                .contains("! n2: node n2 was removed from cluster shops"));
    assertThat(CommandRun.of("status", at(second)).out()).doesNotContain("lockstep rebuild");
  }

  @Test
  void whatWouldDoHarmIsRefused() throws Exception {
    assertRefused("n3 does not answer at " + at(third), "add", at(first), text(third));
    assertRefused(
        "answers node n2 of cluster shops", "add", at(first), "n3=" + text(second).substring(3));
    assertRefused("there is no member 'n7'; there are n1", "remove", at(first), "n7");
    assertRefused("n1 is the last voter", "remove", at(first), "n1", "--force");
    assertRefused("there is no other node that could lead", "transfer", at(first));
    assertRefused("Connection refused", "list", at(third));

    assertThat(member("add", at(first), text(second), "--learner").out())
        .containsPattern("n2 +learner");
    assertRefused("n2 does not vote", "transfer", at(first), "n2");
    assertRefused("n1 is the last voter", "remove", at(first), "n1");
    assertThat(member("promote", at(first), "n2").out()).containsPattern("n2 +voter");

    nodes.get(1).kill();
    assertRefused(
        "without n1 there would be no majority: n2 does not answer", "remove", at(first), "n1");
  }

  @Test
  void copyOfANodesDataDoesNotTakeThePlaceOfTheNode() throws Exception {
    assertThat(member("add", at(first), text(second)).exitCode()).isZero();
    nodes.get(1).kill();
    Path copy = directory.resolve("copy");
    copyAll(directory.resolve("n2"), copy);
    nodes.add(LockstepNode.start(KnownCluster.stored(directory.resolve("n2"))));

    NodeConfig stored = KnownCluster.stored(copy);
    Member moved = new Member("n2", third.host(), third.raftPort(), third.clientPort());
    LockstepNode copied =
        LockstepNode.start(
            new NodeConfig(stored.cluster(), "n2", stored.with(moved), copy)
                .withOrigin(stored.origin()));
    nodes.add(copied);

    await()
        .atMost(PATIENCE)
        .until(() ->
            copied
                .status()
                .values()
                .get("members.trouble")
                .contains("n2 still runs at " + at(second)));
    assertThat(member("list", at(first)).out()).contains(at(second));
  }

  private static void copyAll(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  @Test
  void nodeThatNamesAnotherClusterDoesNotJoin() throws IOException {
    Path data = directory.resolve("n3");
    String address = "--address=127.0.0.1:1:" + TestNodes.firstOf(data, 3).self().clientPort();
    String[] join = {"start", "--join", at(first), "--node=n3", address, "--data=" + data};

    for (String named : List.of("--cluster=other", "--database=other")) {
      CommandRun run =
          CommandRun.of(Stream.concat(Stream.of(join), Stream.of(named)).toArray(String[]::new));

      assertThat(run.err()).contains(named.replace('=', ' ') + " does not fit");
      assertThat(run.exitCode()).isEqualTo(2);
    }
    assertThat(data).doesNotExist();
  }

  @Test
  void recoveryRestartsFeeds() throws Exception {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> {
          try (ProtocolClient client = ProtocolClient.connect(first.clientPort(), database())) {
            client.openSession();
            client.execute("CREATE FEED f ON ALL TABLES KEEP 1 DAY; CREATE TABLE t (a)");
          }
          return operationsInFeed().size() == 2;
        });
    nodes.forEach(LockstepNode::kill);
    Path data = directory.resolve("n1");

    CommandRun.of("recover", "--data", data.toString(), "--lose-what-the-others-had");
    nodes.add(LockstepNode.start(KnownCluster.stored(data)));

    List<List<Object>> firstAnswer =
        await()
            .atMost(PATIENCE)
            .pollInterval(Duration.ofMillis(5))
            .ignoreExceptions()
            .until(this::operationsInFeed, rows -> true);
    assertThat(firstAnswer).containsExactly(List.of("start"));
  }

  private String database() {
    return new NodeConfig("shops", "n1", List.of(first), directory).database();
  }

  private List<List<Object>> operationsInFeed() throws IOException {
    try (ProtocolClient client = ProtocolClient.connect(first.clientPort(), database())) {
      return client.query("SELECT op FROM f");
    }
  }

  @Test
  void nodeGoesOnAloneWhenTheOthersAreLost() throws Exception {
    assertThat(member("add", at(first), text(second)).exitCode()).isZero();
    String data = directory.resolve("n1").toString();
    nodes.get(0).kill();
    nodes.get(1).kill();

    assertThat(CommandRun.of("recover", "--data", data).out()).contains("nothing was changed");
    assertThat(CommandRun.of("recover", "--data", data, "--lose-what-the-others-had").out())
        .contains("the node continues alone");

    nodes.add(LockstepNode.start(KnownCluster.stored(directory.resolve("n1"))));
    await().atMost(PATIENCE).until(() -> member("list", at(first)).exitCode() == 0);
    await().atMost(PATIENCE).until(() -> !member("list", at(first)).out().contains("n2"));
    nodes.add(LockstepNode.start(KnownCluster.stored(directory.resolve("n2"))));
    assertThat(directory.resolve("n2/node.aside/1").resolve(database()).resolve("log"))
        .isDirectory();
    await().atMost(PATIENCE).until(() -> member("list", at(first)).out().contains("n2"));
    assertThat(nodes.get(3).status().values().get("cluster.id"))
        .isEqualTo(nodes.get(2).status().values().get("cluster.id"));
  }
}
