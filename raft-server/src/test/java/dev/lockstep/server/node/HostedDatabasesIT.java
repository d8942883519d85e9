package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.directory.DatabaseDirectories;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.node.runtime.Databases;
import dev.lockstep.server.node.runtime.HostedDatabase;
import dev.lockstep.server.node.runtime.QuorumLossRecovery;
import dev.lockstep.sql.file.EmptyDatabase;
import dev.lockstep.sql.runtime.value.Collation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node founds, joins, reopens and deletes copies of databases, without a catalog. */
@Tag("slow")
final class HostedDatabasesIT {
  private static final EmptyDatabase STANDARD = new EmptyDatabase(true, Collation.C);
  private static final EmptyDatabase SQLITE = new EmptyDatabase(false, Collation.C);

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir Path data;

  @Test
  void joinedCopyGetsTheModeAndTheRows() throws Exception {
    List<NodeConfig> configs = TestNodes.configs(data, 2);
    try (LockstepNode one = start(configs.get(0));
        LockstepNode two = start(configs.get(1))) {
      HostedDatabase founded = found(one, "billing", "id1", STANDARD);
      fill(one, "billing", 7);
      HostedDatabase joined = two.databases().join("billing", "id1", founded.members().all());

      await()
          .atMost(PATIENCE)
          .until(() -> "n1,n2".equals(founded.latest().status().values().get("members.voters")));
      assertValue(two, "billing", 7);
      assertThat(joined.members().isNewcomer()).isFalse();
      assertThat(joined.latest().replica().settings().standardMode()).isTrue();
      assertThat(joined.latest().replica().settings().cascadingDrop()).isFalse();
      assertThat(joined.members().identity().incarnation())
          .isNotEqualTo(two.databases().first().members().identity().incarnation());
    }
  }

  @Test
  void copyThatHasNotAppliedItsAdmissionStaysANewcomer() throws Exception {
    List<NodeConfig> configs = TestNodes.configs(data, 2);
    NodeConfig config = configs.get(1);
    try (LockstepNode founder = start(configs.get(0));
        LockstepNode node = start(config)) {
      HostedDatabase founded = found(founder, "billing", "id1", SQLITE);
      fill(founder, "billing", 1);
      founded.latest().log().close();
      node.databases().join("billing", "id1", founded.members().all());
    }

    try (LockstepNode node = start(config)) {
      assertThat(node.databases().named("billing").orElseThrow().members().isNewcomer()).isTrue();
    }
  }

  @Test
  void nameReturnsOnlyAfterItsCopyIsDeleted() throws Exception {
    try (LockstepNode node = start(TestNodes.single(data))) {
      Databases databases = node.databases();
      HostedDatabase old = found(node, "billing", "id1", SQLITE);
      fill(node, "billing", 1);
      assertThat(databases.found("billing", "id1", SQLITE)).isSameAs(old);
      assertThatThrownBy(() -> databases.found("billing", "id2", SQLITE))
          .hasMessageContaining("another database named billing");

      databases.delete("id1", true);
      databases.found("billing", "id2", SQLITE);

      fill(node, "billing", 2);
      assertValue(node, "billing", 2);
      assertThat(old.config().dataDirectory()).doesNotExist();
      assertThatThrownBy(() ->
              AdminClient.open(old.config().login(), "127.0.0.1", node.clientPort(), "", 60_000))
          .hasMessageContaining("no database of that name and id");
    }
  }

  @Test
  void recoveryProtectsCopiesWhoseCreationSeemsUnfinished() throws Exception {
    NodeConfig config = TestNodes.single(data);
    Path copy;
    try (LockstepNode node = start(config)) {
      copy = found(node, "billing", "id1", SQLITE).config().dataDirectory();
    }
    assertThat(DatabaseDirectories.isAdmitted(copy)).isFalse();

    QuorumLossRecovery.goOnAlone(config.login(), config.dataDirectory());

    assertThat(DatabaseDirectories.isAdmitted(copy)).isTrue();
  }

  @Test
  void copyThatDoesNotOpenStopsNoOther() throws Exception {
    NodeConfig config = TestNodes.single(data);
    Path damaged;
    try (LockstepNode node = start(config)) {
      damaged = found(node, "broken", "id1", SQLITE).latest().replica().currentFile();
      found(node, "billing", "id2", SQLITE);
      fill(node, "billing", 3);
    }
    Files.writeString(damaged, "no database".repeat(1_000));
    Path leftover =
        Files.createDirectory(config.dataDirectory().resolve("node.databases/id3.partial"));

    try (LockstepNode node = start(config);
        ProtocolClient client = new ProtocolClient(node.clientPort())) {
      assertValue(node, "billing", 3);
      assertThat(node.databases().named("broken").orElseThrow().problem())
          .contains("cannot open broken");
      assertThat(((Failure) client.ask(ProtocolClient.helloOf("broken"))).sqlState())
          .isEqualTo("57P03");
    }
    assertThat(leftover).doesNotExist();
    assertThat(config.dataDirectory().resolve("node.properties")).content().contains("format=2");
  }

  @Test
  void nodeThatLacksTheFirstDatabaseAdmitsNobodyWithoutALogin() throws Exception {
    List<NodeConfig> configs = TestNodes.configs(data, 2);
    NodeConfig config = configs.get(0);
    try (LockstepNode node = start(config);
        LockstepNode other = start(configs.get(1))) {
      await().atMost(PATIENCE).until(() -> other.health(1_000).ready());
      found(node, "billing", "id1", SQLITE);
      fill(node, "billing", 1);
    }
    new RebuildMark(config.dataDirectory().resolve("shop/rebuild")).write("it is damaged");

    try (LockstepNode node = start(config);
        ProtocolClient client = new ProtocolClient(node.clientPort())) {
      assertThat(((Failure) client.ask(ProtocolClient.helloOf("billing"))).message())
          .contains("does not know any users");
    }
  }

  @Test
  void nodeIsReadyWhileAnyDatabaseServes() throws Exception {
    try (LockstepNode node = start(TestNodes.single(data))) {
      HostedDatabase billing = found(node, "billing", "id1", SQLITE);
      fill(node, "billing", 1);

      node.databases().first().latest().replica().suspend("a test");
      assertThat(node.health(60_000).ready()).isTrue();
      assertThat(node.health(0).reasons()).contains("the first database is not served");

      billing.latest().replica().suspend("a test");
      assertThat(node.health(60_000).ready()).isFalse();
    }
  }

  @Test
  void firstDatabaseWithoutAnyEntryOpensNoOther() throws Exception {
    try (LockstepNode node = start(TestNodes.configs(data, 2).get(0))) {
      HostedDatabase billing = node.databases().found("billing", "id1", SQLITE);

      assertThat(billing.latest().served().loginRequired()).isTrue();
    }
  }

  @Test
  void replayedFirstDatabaseAdmitsClientsThoughItsLogEndsWithAnElection() throws Exception {
    NodeConfig config = TestNodes.configs(data, 1).get(0);
    try (LockstepNode node = start(config)) {
      found(node, "billing", "id1", SQLITE);
      fill(node, "billing", 4);
      // Another port would be written to the log at each start.
      assertThat(node.clientPort()).isEqualTo(config.self().clientPort());
    }
    try (LockstepNode node = start(config)) {
      await().atMost(PATIENCE).until(() -> node.databases().first().latest().health(1_000).ready());
    }
    new FileOperations().deleteTree(config.dataDirectory().resolve("shop/state"));

    try (LockstepNode node = start(config)) {
      assertValue(node, "billing", 4);
    }
  }

  /** As in a cluster, where a database is created through the first one. */
  private static HostedDatabase found(
      LockstepNode node, String name, String id, EmptyDatabase content) throws IOException {
    await().atMost(PATIENCE).until(() -> node.databases().first().latest().replica().isFounded());
    return node.databases().found(name, id, content);
  }

  private static LockstepNode start(NodeConfig config) throws NodeStartException {
    LockstepNode node = LockstepNode.start(config);
    node.databases().route((hello, hosted) -> null);
    return node;
  }

  private static void fill(LockstepNode node, String database, int value) throws IOException {
    await()
        .atMost(PATIENCE)
        .until(() ->
            node.databases().first().latest().replica().format() == Command.FORMAT_VERSION
                && node.databases().named(database).orElseThrow().latest().log().status().leads());
    try (ProtocolClient client = ProtocolClient.connect(node.clientPort(), database)) {
      client.openSession();
      assertThat(client.execute("CREATE TABLE t (v INTEGER)")).isInstanceOf(Executed.class);
      assertThat(client.execute("INSERT INTO t VALUES (" + value + ")"))
          .isInstanceOf(Executed.class);
    }
  }

  private static void assertValue(LockstepNode node, String database, long value) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(() -> {
          try (ProtocolClient client = new ProtocolClient(node.clientPort())) {
            client.hello(database);
            assertThat(client.query("SELECT v FROM t")).containsExactly(List.of(value));
          }
        });
  }
}
