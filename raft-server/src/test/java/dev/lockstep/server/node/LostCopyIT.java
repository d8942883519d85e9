package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.protocol.AdminRequest.ChangeMember.Change;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.directory.AsideDirectory;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.node.runtime.HostedDatabase;
import dev.lockstep.server.placement.CopyTrouble;
import dev.lockstep.server.placement.NodeReport;
import dev.lockstep.server.state.SetAside;
import dev.lockstep.server.state.SetAside.Retention;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy that has lost files is set aside and fetched again, by the node itself. */
@Tag("slow")
final class LostCopyIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String FIRST = TestNodes.DATABASE;
  private static final String FURTHER = "billing";
  private static final String VALUE = "a value to find in the log";

  @TempDir Path data;
  private final Map<Integer, LockstepNode> nodes = new ConcurrentHashMap<>();
  private List<NodeConfig> configs;

  @AfterEach
  void killAll() {
    nodes.values().forEach(LockstepNode::kill);
  }

  @Test
  void damagedCopiesWaitUntouchedForAMajorityAndThenReturnAsNewMembers() throws Exception {
    startCluster();
    String first = incarnation(FIRST);
    String further = incarnation(FURTHER);
    Path segment = folder(FIRST).resolve("log/entries/000000000001.segment");
    Path furtherFolder = folder(FURTHER);
    nodes.remove(3).stop();
    nodes.remove(2).stop();
    flipValueIn(segment);
    byte[] damaged = Files.readAllBytes(segment);
    new FileOperations().deleteTree(furtherFolder);
    // The copy's own list is outdated: of the members that it knows, none is left.
    Path known = furtherFolder.resolveSibling(FURTHER + ".members");
    Files.writeString(
        known, Files.readString(known).replaceAll("(?m)^n([12]) 127.0.0.1 ", "gone$1 127.0.0.1 "));

    start(3);

    await().atMost(PATIENCE).until(() -> report().waits().size() == 2);
    assertThat(report().troubles().values())
        .extracting(CopyTrouble::state)
        .containsExactly(CopyTrouble.State.DAMAGED, CopyTrouble.State.DAMAGED);
    assertThat(report().troubles().get(NodeReport.FIRST).cause()).contains("damaged at byte");
    assertThat(nodes.get(3).health(0).live()).isTrue();
    assertThat(segment).hasBinaryContent(damaged);
    assertThat(incarnation(FIRST)).isEqualTo(first);
    assertThat(copy(3, FIRST).isReturning()).isFalse();
    assertThat(aside()).isEmpty();

    start(2);

    awaitReplaced(FIRST, first);
    awaitReplaced(FURTHER, further);
    assertThat(report().troubles()).isEmpty();
    assertThat(aside())
        .extracting(copy -> copy.note().retention())
        .containsOnly(Retention.EXPENDABLE);
    assertThat(aside())
        .anySatisfy(copy ->
            assertThat(copy.directory().resolve("log/entries/000000000001.segment"))
                .hasBinaryContent(damaged));
  }

  @Test
  void eachLossCostsOnlyItsOwnCopy() throws Exception {
    startCluster();
    String first = incarnation(FIRST);
    String further = incarnation(FURTHER);

    delete(folder(FIRST));
    awaitReplaced(FIRST, first);
    assertThat(incarnation(FURTHER)).isEqualTo(further);

    delete(folder(FURTHER).resolve("state"));
    await().atMost(PATIENCE).until(() -> "1".equals(status(3, FURTHER).get("rebuild.count")));
    awaitValue(FURTHER);
    assertThat(incarnation(FURTHER)).as("the log is intact").isEqualTo(further);

    delete(folder(FURTHER).getParent());
    awaitReplaced(FURTHER, further);

    // An old segment is verified only after the start.
    String second = incarnation(FIRST);
    execute(FIRST, "CREATE TABLE filler AS SELECT '" + "x".repeat(200_000) + "' AS v");
    awaitValue(FIRST);
    Path segment = folder(FIRST).resolve("log/entries/000000000001.segment");
    nodes.remove(3).stop();
    flipValueIn(segment);
    start(3);
    awaitReplaced(FIRST, second);
    assertThat(status(3, FIRST).get("rebuild.last")).contains("a background task failed");

    // A start finds a missing database file, too.
    Path file = copy(3, FIRST).latest().replica().currentFile();
    nodes.remove(3).stop();
    Files.delete(file);
    start(3);
    awaitValue(FIRST);
  }

  @Test
  void startGoesOnWithAnInterruptedRepairAndClearsUnreadableRemains() throws Exception {
    startCluster();
    String first = incarnation(FIRST);
    String further = incarnation(FURTHER);
    Path furtherIdentity = folder(FURTHER).resolveSibling("node.properties");
    nodes.remove(3).stop();
    new RebuildMark(configs.get(2).dataDirectory().resolve("node.lost")).write("it was damaged");
    Files.writeString(furtherIdentity, "garbage");

    start(3);

    awaitReplaced(FIRST, first);
    awaitReplaced(FURTHER, further);
    assertThat(aside())
        .extracting(copy -> copy.note().database() + " " + copy.note().retention())
        .containsExactlyInAnyOrder("shop EXPENDABLE", "billing KEEP");
  }

  @Test
  void removedNodeNeitherReturnsByItselfNorTakesCopies() throws Exception {
    startCluster();
    String first = incarnation(FIRST);
    Path vote = folder(FIRST).resolve("log/meta/vote");
    Path furtherCopy = folder(FURTHER).getParent();
    nodes.remove(3).stop();
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> {
          if (copy(1, FIRST).members().others().size() == 1) {
            return true;
          }
          ClusterMember removed = new ClusterMember("n3", "", 0, 0, Role.VOTER, "");
          copy(awaitLeader(FIRST), FIRST)
              .latest()
              .served()
              .membership()
              .change(new ChangeMember("", Change.REMOVE, removed, false));
          return false;
        });
    Files.delete(vote);
    new FileOperations().deleteTree(furtherCopy);

    start(3);

    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(report().waits().values())
                .anyMatch(why -> why.contains("was removed from cluster"))
                .anyMatch(why -> why.contains("may no longer be a member")));
    assertThat(incarnation(FIRST)).isEqualTo(first);
    assertThat(furtherCopy).doesNotExist();
  }

  @Test
  void loneNodeWithoutItsFolderDoesNotStartEmpty() throws Exception {
    configs = TestNodes.configs(data, 1);
    start(1);
    execute(FIRST, "CREATE TABLE t (v TEXT)");
    nodes.remove(1).stop();
    new FileOperations().deleteTree(configs.get(0).dataDirectory().resolve(FIRST));

    assertThatThrownBy(() -> start(1)).hasMessageContaining("entries is missing");
  }

  private void startCluster() throws Exception {
    configs = TestNodes.configs(data, 3);
    for (int node = 1; node <= 3; node++) {
      start(node);
    }
    // On a slow machine the statement may give up waiting, while the creation goes on.
    assertThat(answer(FIRST, "CREATE DATABASE " + FURTHER))
        .matches(said -> !(said instanceof Failure failure) || failure.sqlState().equals("40003"));
    await()
        .atMost(PATIENCE)
        .until(() ->
            nodes.keySet().stream()
                .map(node -> copy(node, FIRST).latest().replica().databases().named(FURTHER))
                .allMatch(entry -> entry.filter(DatabaseEntry::admitsClients).isPresent()));
    for (String database : List.of(FIRST, FURTHER)) {
      execute(database, "CREATE TABLE t (v TEXT)");
      execute(database, "INSERT INTO t VALUES ('" + VALUE + "')");
      awaitValue(database);
    }
  }

  private void start(int node) throws NodeStartException {
    nodes.put(node, LockstepNode.start(configs.get(node - 1).withElectionTimeoutMillis(2_000)));
  }

  private HostedDatabase copy(int node, String database) {
    return nodes.get(node).databases().named(database).orElseThrow();
  }

  private Map<String, String> status(int node, String database) {
    return copy(node, database).latest().status().values();
  }

  private int awaitLeader(String database) {
    return await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(
            () ->
                nodes.keySet().stream()
                    .filter(node -> copy(node, database).latest().log().status().leads())
                    .filter(node ->
                        copy(node, FIRST).latest().replica().format() == Command.FORMAT_VERSION)
                    .findAny()
                    .orElseThrow(),
            node -> true);
  }

  private void execute(String database, String sql) {
    assertThat(answer(database, sql)).isInstanceOf(Executed.class);
  }

  /** Like a driver, asks again if the node could not confirm that it leads. */
  private ServerMessage answer(String database, String sql) {
    return await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .until(
            () -> askLeader(database, sql),
            said -> !(said instanceof Failure failure) || failure.kind() != FailureKind.NOT_LEADER);
  }

  private ServerMessage askLeader(String database, String sql) throws IOException {
    int port = nodes.get(awaitLeader(database)).clientPort();
    try (ProtocolClient client = ProtocolClient.connect(port, database)) {
      client.openSession();
      return client.execute(sql);
    }
  }

  // The faults strike the third node.

  private String incarnation(String database) {
    return copy(3, database).members().identity().incarnation();
  }

  private Path folder(String database) {
    return copy(3, database).config().dataDirectory().resolve(database);
  }

  private NodeReport report() {
    return NodeReport.ofStatus(status(3, FIRST));
  }

  private List<SetAside.Copy> aside() throws IOException {
    return new AsideDirectory(configs.get(2).dataDirectory(), new FileOperations()).list();
  }

  /** Deletes a directory in one step, so that the node cannot add a file halfway. */
  private void delete(Path directory) throws IOException {
    Files.move(directory, Files.createTempDirectory(data, "deleted").resolve("files"));
  }

  private static void flipValueIn(Path segment) throws IOException {
    int position = Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf(VALUE);
    try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
      file.seek(position);
      file.write('?');
    }
  }

  private void awaitReplaced(String database, String formerIncarnation) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(() -> {
          assertThat(incarnation(database)).isNotEqualTo(formerIncarnation);
          assertThat(copy(3, database).members().isNewcomer()).isFalse();
          assertThat(status(awaitLeader(database), database).get("members.voters").split(","))
              .containsExactlyInAnyOrder("n1", "n2", "n3");
        });
    awaitValue(database);
  }

  private void awaitValue(String database) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(() -> {
          try (ProtocolClient client = new ProtocolClient(nodes.get(3).clientPort())) {
            client.hello(database);
            assertThat(client.query("SELECT v FROM t")).containsExactly(List.of(VALUE));
          }
        });
  }
}
