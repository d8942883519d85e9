package dev.lockstep.server.cli.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.protocol.AdminRequest.ChangeMember.Change;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.health.Problem;
import dev.lockstep.server.health.ProblemKind;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.TestNodes;
import dev.lockstep.server.node.runtime.Database;
import dev.lockstep.server.node.runtime.HostedDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Nodes that start on data directories which they had before. */
final class ReturningVolumeIT {
  private static final String FIRST = TestNodes.DATABASE;
  private static final String FURTHER = "billing";
  private static final int ELECTION_MILLIS = 1_500;

  @TempDir private Path directory;
  private List<Member> members;
  private List<String> databases;
  private final Map<Integer, LockstepNode> nodes = new ConcurrentHashMap<>();

  @AfterEach
  void killAll() {
    nodes.values().forEach(LockstepNode::kill);
  }

  @Test
  @Tag("slow")
  void formerVolumeElectsNobodyAndItsNodeReturnsAsANewMember() throws Exception {
    startCluster(FIRST, FURTHER);
    Path volume = startWithoutVolume(3);
    nodes.remove(2).stop();
    insertEverywhere(1);
    kill(1, 3);
    mount(volume, 3);

    // The volume's node starts first, so nobody can tell it before it opens its logs.
    start(3, 2);

    awaitWithoutLeader(3);
    assertThat(problems())
        .filteredOn(problem -> problem.kind() == ProblemKind.COPY_DAMAGED)
        .extracting(Problem::toString)
        .isNotEmpty()
        .allMatch(text -> text.contains("the data of a former member"));
    start(1);
    awaitThreeVoters();
    awaitRows(1);
    patiently().untilAsserted(() -> assertThat(problems()).allMatch(ReturningVolumeIT::isNotice));
  }

  @Test
  @Tag("slow")
  void twoFormerVolumesAreNoMajorityButTheirSuccessorsAre() throws Exception {
    startCluster(FIRST);
    Path third = startWithoutVolume(3);
    Path second = startWithoutVolume(2);
    insertEverywhere(1);
    kill(1, 2, 3);
    Path secondsSuccessor = mount(second, 2);
    Path thirdsSuccessor = mount(third, 3);

    start(3, 2);
    awaitWithoutLeader(3);

    kill(2, 3);
    mount(secondsSuccessor, 2);
    mount(thirdsSuccessor, 3);
    start(2, 3);
    awaitRows(1);
  }

  @Test
  @Tag("slow")
  void memberThatHasAppliedNothingOfTheReplacementStillKnowsOfIt() throws Exception {
    startCluster(FIRST);
    Path volume = unmount(3);
    patiently().until(() -> leader(FIRST).isPresent());
    // Such a copy still votes and stores entries, but applies none, and hands over its leadership.
    open(2, FIRST).replica().suspend("a test");
    patiently().until(() -> leader(FIRST).equals(Optional.of(1)));
    long applied = open(2, FIRST).replica().members().version();
    start(3);
    awaitThreeVoters();
    assertThat(open(2, FIRST).replica().members().version()).isEqualTo(applied);
    nodes.remove(2).kill();
    insertEverywhere(1);
    kill(1, 3);
    mount(volume, 3);

    start(3, 2);

    awaitWithoutLeader(3);
    start(1);
    awaitThreeVoters();
    awaitRows(1);
  }

  @Test
  void nodeStopsServingWhenItsVolumeIsMountedUnderIt() throws Exception {
    startCluster(FIRST);
    Path volume = startWithoutVolume(3);
    insertEverywhere(1);

    mount(volume, 3);

    patiently().until(nodes.get(3)::isDisplaced);
    assertThat(nodes.get(3).status().role()).isEqualTo(LogStatus.Role.STOPPED);
    assertThat(nodes.get(3).status().fault()).contains("no longer the directory that was opened");
    nodes.remove(3).stop();
    start(3);
    awaitThreeVoters();
    awaitRows(1);
  }

  @Test
  @Tag("slow")
  void stateWithLostWritesIsKeptInsteadOfBeingReplacedByASnapshot() throws Exception {
    startCluster(FIRST);
    loseAWriteThatOnlyTheFirstNodeKeeps();
    // The log is kept back to the snapshot before the last.
    for (int row = 10; row < 20; row++) {
      insertEverywhere(row);
      if (row % 5 == 4) {
        takeSnapshot(open(leader(FIRST).orElseThrow(), FIRST));
      }
    }

    start(1);

    awaitWritesAtRisk(FIRST);
    awaitRows(11);
  }

  @Test
  @Tag("slow")
  void copyWithLostWritesIsKeptAfterItsRemoval() throws Exception {
    startCluster(FIRST, FURTHER);
    loseAWriteThatOnlyTheFirstNodeKeeps();
    insertEverywhere(10);
    ClusterMember first = new ClusterMember("n1", "", 0, 0, Role.VOTER, "");
    Database leader = open(leader(FURTHER).orElseThrow(), FURTHER);
    leader.served().membership().change(new ChangeMember("", Change.REMOVE, first, false));
    patiently().until(() -> leader.served().membership().members().size() == 2);

    start(1);

    awaitWritesAtRisk(FURTHER);
  }

  /** Restores the third node's directory from a copy, which the manual forbids. */
  private void loseAWriteThatOnlyTheFirstNodeKeeps() throws Exception {
    nodes.remove(3).stop();
    Path backup = directory.resolve("backup");
    try (Stream<Path> files = Files.walk(data(3))) {
      for (Path file : files.toList()) {
        Files.copy(file, backup.resolve(data(3).relativize(file).toString()));
      }
    }
    start(3);
    // The write gets a term that the second node knows, so that the next leader's is later.
    for (String database : databases) {
      patiently().until(() -> handOverToFirst(database));
    }
    insertEverywhere(1);
    awaitRows(1);
    nodes.remove(2).kill();
    insertEverywhere(2);
    awaitRows(2);
    kill(1, 3);
    mount(backup, 3);
    start(2, 3);
  }

  private boolean handOverToFirst(String database) throws Exception {
    int leader = leader(database).orElseThrow();
    if (leader != 1) {
      ClusterMember first = new ClusterMember("n1", "", 0, 0, Role.VOTER, "");
      open(leader, database)
          .served()
          .membership()
          .change(new ChangeMember("", Change.LEAD, first, false));
    }
    return leader == 1;
  }

  private void awaitWritesAtRisk(String database) {
    patiently()
        .untilAsserted(() ->
            assertThat(problems())
                .filteredOn(problem -> problem.kind() == ProblemKind.WRITES_AT_RISK)
                .filteredOn(problem -> problem.database().equals(database))
                .extracting(Problem::toString)
                .anyMatch(text -> text.contains("n1 has set") && text.contains("begins at")));
  }

  private static void takeSnapshot(Database database) throws Exception {
    CompletableFuture<LogFailure> end = new CompletableFuture<>();
    database.log().snapshot(end::complete);
    assertThat(end.get()).isNull();
  }

  private void startCluster(String... names) throws Exception {
    members = TestNodes.firstOf(directory, 3).members();
    databases = List.of(FIRST);
    for (int n = 1; n <= 3; n++) {
      nodes.put(n, LockstepNode.start(configure(n)));
    }
    awaitThreeVoters();
    patiently()
        .until(() -> open(leader(FIRST).get(), FIRST).replica().format() == Command.FORMAT_VERSION);
    databases = List.of(names);
    if (databases.contains(FURTHER)) {
      execute(FIRST, "CREATE DATABASE IF NOT EXISTS " + FURTHER);
    }
    awaitThreeVoters();
    databases.forEach(name -> execute(name, "CREATE TABLE IF NOT EXISTS t (id INT PRIMARY KEY)"));
    awaitRows(0);
  }

  /** Lets a node join again with an empty directory, and returns its former one. */
  private Path startWithoutVolume(int n) throws Exception {
    Path volume = unmount(n);
    start(n);
    awaitThreeVoters();
    return volume;
  }

  private Path unmount(int n) throws IOException {
    nodes.remove(n).stop();
    return moveAway(n);
  }

  /** Makes a volume the node's data directory, and returns the directory that it hides. */
  private Path mount(Path volume, int n) throws IOException {
    Path hidden = moveAway(n);
    Files.move(volume, data(n));
    return hidden;
  }

  private Path moveAway(int n) throws IOException {
    return Files.move(data(n), Files.createTempDirectory(directory, "volume").resolve("data"));
  }

  private void start(int... numbers) throws NodeStartException {
    for (int n : numbers) {
      nodes.put(n, LockstepNode.start(configure(n)));
    }
  }

  private void kill(int... numbers) {
    for (int n : numbers) {
      nodes.remove(n).kill();
    }
  }

  /** Does what {@code lockstep start} does: without data, waits until the node may join. */
  private NodeConfig configure(int n) throws NodeStartException {
    String all =
        members.stream()
            .map(m -> "%s=%s:%d:%d".formatted(m.id(), m.host(), m.raftPort(), m.clientPort()))
            .collect(Collectors.joining(","));
    MemberFlags flags = new MemberFlags();
    CommandLine commandLine = new CommandLine(flags);
    commandLine.parseArgs("--cluster", "test", "--node", "n" + n, "--members", all);
    return flags
        .node(commandLine, data(n), NodeSecurity.NONE, "")
        .withElectionTimeoutMillis(ELECTION_MILLIS);
  }

  private Path data(int n) {
    return directory.resolve("n" + n);
  }

  private HostedDatabase copy(int n, String database) {
    return nodes.get(n).databases().named(database).orElseThrow();
  }

  private Database open(int n, String database) {
    return copy(n, database).latest();
  }

  private Optional<Integer> leader(String database) {
    return nodes.keySet().stream()
        .filter(n ->
            nodes
                .get(n)
                .databases()
                .named(database)
                .flatMap(HostedDatabase::current)
                .filter(open -> open.log().status().leads())
                .isPresent())
        .findAny();
  }

  private static ConditionFactory patiently() {
    return await().atMost(Duration.ofMinutes(2)).ignoreExceptions();
  }

  /** Waits until a node has learnt that its copies are replaced, and sees nobody elected. */
  private void awaitWithoutLeader(int former) {
    await()
        .atMost(Duration.ofMinutes(2))
        .failFast(() -> databases.stream().anyMatch(name -> leader(name).isPresent()))
        .until(() -> databases.stream().allMatch(name -> copy(former, name).trouble().isPresent()));
  }

  /** Waits until the directories in use are the voters of each database. */
  private void awaitThreeVoters() {
    for (String database : databases) {
      patiently()
          .until(() -> {
            AdminResponse.Members said =
                open(leader(database).orElseThrow(), database).served().membership().describe();
            return said.settled()
                && Stream.of(1, 2, 3)
                    .map(n -> copy(n, database).members().identity().incarnation())
                    .allMatch(
                        own -> said.members().stream().anyMatch(m -> m.incarnation().equals(own)));
          });
    }
  }

  private void insertEverywhere(int row) {
    databases.forEach(name -> execute(name, "INSERT OR IGNORE INTO t VALUES (" + row + ")"));
  }

  /** Repeats a statement until a leader has acknowledged it. */
  private void execute(String database, String sql) {
    patiently()
        .untilAsserted(() -> {
          int port = nodes.get(leader(database).orElseThrow()).clientPort();
          try (ProtocolClient client = ProtocolClient.connect(port, database)) {
            client.openSession();
            assertThat(client.execute(sql)).isInstanceOf(ServerMessage.Executed.class);
          }
        });
  }

  private void awaitRows(long count) {
    for (String database : databases) {
      for (LockstepNode node : nodes.values()) {
        patiently()
            .untilAsserted(() -> {
              try (ProtocolClient client = new ProtocolClient(node.clientPort())) {
                client.hello(database);
                assertThat(client.query("SELECT count(*) FROM t")).containsExactly(List.of(count));
              }
            });
      }
    }
  }

  private List<Problem> problems() {
    List<Topology.Member> all =
        members.stream().map(m -> new Topology.Member(m.id(), m.host(), m.clientPort())).toList();
    return ClusterReport.collect(ClusterReport.Asker.once(PeerLogin.NOBODY, 5_000), all).problems();
  }

  private static boolean isNotice(Problem problem) {
    return problem.kind().severity() == Problem.Severity.NOTICE;
  }
}
