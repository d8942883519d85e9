package dev.lockstep.server.cli.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.History;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.cli.CommandRun;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.TestNodes;
import dev.lockstep.server.node.directory.AsideDirectory;
import dev.lockstep.server.node.directory.ClaimMark;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.FoundingRequest;
import dev.lockstep.server.node.membership.KnownCluster;
import dev.lockstep.server.state.snapshot.StateCopy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Nodes that start with an empty data directory, and the settings that they have always had. */
final class EmptyDiskIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @TempDir private Path directory;
  private List<Member> members;
  private final Map<Integer, LockstepNode> nodes = new ConcurrentHashMap<>();
  private final ExecutorService starts = Executors.newCachedThreadPool();

  @BeforeEach
  void chooseAddresses() throws IOException {
    members = TestNodes.firstOf(directory, 3).members();
  }

  @AfterEach
  void stopAll() throws InterruptedException {
    starts.shutdownNow();
    assertThat(starts.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    nodes.values().forEach(LockstepNode::kill);
  }

  @Test
  void foundedClusterTakesItsFirstNodeBackAfterTheLossOfItsDisk() throws Exception {
    foundWithJoin();
    execute("CREATE TABLE orders (id INT)", "INSERT INTO orders VALUES (1)");
    History history = historyOf(1);
    String former = incarnationOf(1);

    loseDisk(1);
    assertThat(found(1).err()).contains("have the cluster test already");
    start(1, joining(1));

    awaitThreeVoters();
    assertThat(incarnationOf(1)).isNotEqualTo(former);
    await().atMost(PATIENCE).until(() -> historyOf(1).equals(history));
    assertThat(ordersOn(1)).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void twoEmptyDisksOfThreeFoundNothingAndTheirDataMayComeBack() throws Exception {
    foundWithJoin();
    execute("CREATE TABLE orders (id INT)", "INSERT INTO orders VALUES (1)");
    String former = incarnationOf(2);
    Stream.of(1, 2).forEach(n -> nodes.remove(n).kill());
    Files.move(data(1), directory.resolve("volume1"));
    Files.move(data(2), directory.resolve("volume2"));
    await().atMost(PATIENCE).until(() -> nodes.get(3).status().leader().isEmpty());

    Future<?> first = start(1, joining(1));
    Future<?> second = start(2, listing());

    await().during(Duration.ofSeconds(2)).until(() -> !first.isDone() && !second.isDone());
    Files.move(directory.resolve("volume2"), data(2));
    awaitThreeVoters();
    assertThat(incarnationOf(2)).isEqualTo(former);
    assertThat(ordersOn(1)).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void listedMemberReturnsWithItsAdditionalDatabase() throws Exception {
    Stream.of(1, 2, 3).forEach(n -> start(n, listing()));
    awaitThreeVoters();
    execute("CREATE DATABASE billing");
    await().atMost(PATIENCE).until(() -> !historyOf(3).id().isEmpty());
    History history = historyOf(3);
    assertThat(history.id()).isNotEqualTo(history.clusterId());

    loseDisk(3);
    start(3, listing());

    awaitThreeVoters();
    await().atMost(PATIENCE).until(() -> historyOf(3).equals(history));
    await()
        .atMost(PATIENCE)
        .until(() ->
            CommandRun.of("member", "list", clientAddress(1), "--database", "billing")
                    .out()
                    .matches("(?s).*n3 +voter.*")
                && nodes.get(3).databases().all().size() == 2);
  }

  @Test
  @Tag("slow")
  void diskThatAnAdditionalDatabaseNeedsIsNotGivenUp() throws Exception {
    foundWithJoin();
    execute("CREATE DATABASE billing ON NODES (n3)");
    String former = incarnationOf(3);
    nodes.remove(3).kill();
    Files.move(data(3), directory.resolve("volume"));
    await().atMost(PATIENCE).until(() -> leader() != null);

    Future<?> third = start(3, joining(3));

    await().during(Duration.ofSeconds(5)).until(() -> !third.isDone());
    Files.move(directory.resolve("volume"), data(3));
    awaitThreeVoters();
    assertThat(incarnationOf(3)).isEqualTo(former);
  }

  @Test
  @Tag("slow")
  void firstNodeThatHasFoundedASecondClusterIsClaimedAndKeepsThatData() throws Exception {
    String[] alone = {"--members", "n1=" + address(1)};
    start(1, alone);
    Stream.of(2, 3).forEach(n -> start(n, joining(n)));
    awaitThreeVoters();
    execute("CREATE TABLE orders (id INT)", "INSERT INTO orders VALUES (1)");
    await().atMost(PATIENCE).until(() -> !historyOf(2).id().isEmpty());

    loseDisk(1);
    start(1, alone).get();

    await().atMost(PATIENCE).until(new ClaimMark(data(1))::exists);
    assertThat(nodes.get(1).status().fault()).contains("has founded a second cluster");
    nodes.remove(1).kill();
    assertThatThrownBy(() -> LockstepNode.start(KnownCluster.stored(data(1))))
        .hasMessageContaining("has founded a second cluster");

    start(1, alone);
    awaitThreeVoters();
    assertThat(ordersOn(1)).isEqualTo(1);
    try (Stream<Path> kept = Files.walk(data(1).resolve("node.aside"))) {
      assertThat(kept).anyMatch(file -> file.endsWith("data.db"));
    }
  }

  @Test
  void claimedFounderThatDiesAtAnyStepOfItsReturnNeverFoundsAgain() throws Exception {
    assertThat(found(2).exitCode()).isZero();
    start(2, joining(2)).get();
    assertThat(found(1, List.of(1)).exitCode()).isZero();
    String mistake = historyOf(1).name();
    InetSocketAddress claimant =
        new InetSocketAddress(members.get(1).host(), members.get(1).clientPort());
    new ClaimMark(data(1)).write(new ClaimMark.Claim("claimed", List.of(claimant)));
    FileOperations dying =
        new FileOperations() {
          @Override
          public void rename(Path from, Path to) throws IOException {
            super.rename(from, to);
            throw new IOException("the process dies");
          }
        };
    String[] alone = {"--members", "n1=" + address(1)};

    assertThatThrownBy(() -> new AsideDirectory(data(1), dying).takeAll("claimed"))
        .hasMessage("the process dies");
    assertThat(configure(1, data(1), alone).origin().joins())
        .as("with half of the data moved")
        .isTrue();
    NodeConfig joining = configure(1, data(1), alone);
    assertThat(joining.origin().joins()).as("with an empty directory").isTrue();
    DataDirectory.open(joining).close();
    start(1, alone).get();

    assertThat(historyOf(1).name()).isEqualTo(historyOf(2).name());
    assertThat(new ClaimMark(data(1)).exists()).isFalse();
    assertThat(new AsideDirectory(data(1), new FileOperations()).list())
        .extracting(copy -> copy.note().history())
        .containsExactly(mistake);
  }

  @Test
  void requestFoundsTheClusterOnlyWhenAllNodesSayThatTheyAreEmpty() throws Exception {
    Path request = requestFounding();
    Future<?> first = start(1, joining(1));
    start(2, joining(2));
    await().during(Duration.ofSeconds(2)).until(() -> !first.isDone());

    start(3, joining(3));

    awaitThreeVoters();
    assertThat(request).doesNotExist();
  }

  @Test
  void reinstalledFirstNodeThatKnowsOnlyItselfIsFoundByTheLeader() throws Exception {
    foundWithJoin();
    execute("CREATE TABLE orders (id INT)", "INSERT INTO orders VALUES (1)");
    loseDisk(1);
    Path request = requestFounding(clientAddress(2), clientAddress(3));

    start(1, "--address", address(1), "--join", clientAddress(1));

    awaitThreeVoters();
    assertThat(ordersOn(1)).isEqualTo(1);
    assertThat(request).doesNotExist();
  }

  @Test
  void secondProcessOfARunningNodeDoesNotWaitToTakeItsPlace() throws Exception {
    assertThat(found(1).exitCode()).isZero();
    start(1, joining(1)).get();

    Future<?> second = start(1, directory.resolve("mistyped"), joining(1));

    assertThatThrownBy(() -> second.get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
        .hasMessageContaining("is in use by another process");
  }

  private Path requestFounding(String... furtherNodes) throws IOException {
    return Files.write(
        Files.createDirectories(data(1)).resolve(FoundingRequest.NAME), List.of(furtherNodes));
  }

  @Test
  void foundingIsNotRepeated() throws Exception {
    assertThat(found(1).exitCode()).isZero();
    History first = historyOf(1);

    CommandRun again = found(1);

    assertThat(again.exitCode()).isEqualTo(4);
    assertThat(again.err()).contains("has a cluster already");
    assertThat(historyOf(1)).isEqualTo(first);
  }

  private void foundWithJoin() throws Exception {
    Stream.of(1, 2, 3).forEach(n -> start(n, joining(n)));
    assertThat(found(1).exitCode()).isZero();
    awaitThreeVoters();
  }

  private CommandRun found(int n) throws IOException {
    return found(n, List.of(1, 2, 3));
  }

  private CommandRun found(int n, List<Integer> join) throws IOException {
    Path settings = directory.resolve("settings");
    Files.write(
        settings,
        List.of(
            "cluster = test",
            "node = n" + n,
            "data = " + data(n),
            "address = " + address(n),
            "join = " + join.stream().map(this::clientAddress).collect(Collectors.joining(","))));
    return CommandRun.of("found", "--config", settings.toString());
  }

  /** Does what {@code lockstep start} does, in the background. */
  private Future<?> start(int n, String... membership) {
    return start(n, data(n), membership);
  }

  private Future<?> start(int n, Path data, String... membership) {
    return starts.submit(() -> nodes.put(n, LockstepNode.start(configure(n, data, membership))));
  }

  private static NodeConfig configure(int n, Path data, String... membership)
      throws NodeStartException {
    List<String> args = new ArrayList<>(List.of("--cluster", "test", "--node", "n" + n));
    args.addAll(List.of(membership));
    MemberFlags flags = new MemberFlags();
    CommandLine commandLine = new CommandLine(flags);
    commandLine.parseArgs(args.toArray(String[]::new));
    return flags.node(commandLine, data, NodeSecurity.NONE, "");
  }

  private String[] joining(int n) {
    String all = Stream.of(1, 2, 3).map(this::clientAddress).collect(Collectors.joining(","));
    return new String[] {"--address", address(n), "--join", all};
  }

  private String[] listing() {
    return new String[] {
      "--members",
      Stream.of(1, 2, 3).map(n -> "n" + n + "=" + address(n)).collect(Collectors.joining(","))
    };
  }

  private void loseDisk(int n) throws IOException {
    nodes.remove(n).kill();
    StateCopy.remove(data(n));
  }

  /** Waits until all three run and vote, and the cluster knows the data directory of each. */
  private void awaitThreeVoters() {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> {
          try (ProtocolClient client = ProtocolClient.connect(leader().clientPort(), "")) {
            AdminResponse.Members said =
                (AdminResponse.Members) client.ask(new AdminRequest.GetMembers());
            return nodes.size() == 3
                && said.settled()
                && said.members().stream()
                    .map(member -> member.incarnation())
                    .collect(Collectors.toSet())
                    .equals(Set.of(incarnationOf(1), incarnationOf(2), incarnationOf(3)));
          }
        });
  }

  private LockstepNode leader() {
    return nodes.values().stream().filter(node -> node.status().leads()).findFirst().orElse(null);
  }

  private void execute(String... statements) throws IOException {
    try (ProtocolClient client = ProtocolClient.connect(leader().clientPort(), "shop")) {
      client.openSession();
      for (String sql : statements) {
        assertThat(client.execute(sql)).isInstanceOf(ServerMessage.Executed.class);
      }
    }
  }

  private long ordersOn(int n) throws IOException {
    try (ProtocolClient client = ProtocolClient.connect(nodes.get(n).clientPort(), "shop")) {
      return (Long) client.query("SELECT count(*) FROM orders").get(0).get(0);
    }
  }

  private History historyOf(int n) throws Exception {
    return DataDirectory.identityIn(data(n)).history();
  }

  private String incarnationOf(int n) throws Exception {
    return DataDirectory.identityIn(data(n)).incarnation();
  }

  private Path data(int n) {
    return directory.resolve("n" + n);
  }

  private String address(int n) {
    Member member = members.get(n - 1);
    return member.host() + ":" + member.raftPort() + ":" + member.clientPort();
  }

  private String clientAddress(int n) {
    return members.get(n - 1).host() + ":" + members.get(n - 1).clientPort();
  }
}
