package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandType;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.Proposal;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.log.jraft.JRaftLog;
import dev.lockstep.server.node.admin.ClusterComparison;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first leader dies before it has made any entry but the founding, or even that one. */
@Tag("slow")
final class InterruptedFoundingIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final Map<NodeConfig, LockstepNode> nodes = new HashMap<>();
  private final CompletableFuture<NodeConfig> founder = new CompletableFuture<>();

  @AfterEach
  void killAll() {
    nodes.values().forEach(LockstepNode::kill);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void allMembersGetOneDatabaseInTheNewestFormat(boolean isLogged, @TempDir Path directory)
      throws Exception {
    for (NodeConfig config : TestNodes.configs(directory, 3)) {
      LogFactory logs =
          (options, machine) -> dying(JRaftLog.open(options, machine), config, isLogged);
      nodes.put(config, LockstepNode.start(config, logs));
    }
    NodeConfig dead = founder.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    if (isLogged) {
      await().atMost(PATIENCE).until(() -> nodes.get(dead).status().appliedIndex() > 0);
    }
    nodes.remove(dead).kill();

    LockstepNode leader = awaitLeader();
    try (ProtocolClient client = ProtocolClient.connect(leader.clientPort(), TestNodes.DATABASE)) {
      client.openSession();
      assertThat(client.execute("CREATE TABLE bill (due DATE)"))
          .isInstanceOf(ServerMessage.Executed.class);
    }
    // A member's own settings count only at the founding.
    nodes.put(dead, LockstepNode.start(dead.withStandardMode(false)));
    long written = leader.status().appliedIndex();

    for (LockstepNode node : nodes.values()) {
      await().atMost(PATIENCE).until(() -> node.status().appliedIndex() >= written);
      assertThat(node.status().values())
          .containsEntry("format.agreed", String.valueOf(Command.FORMAT_VERSION))
          .containsEntry("setting.sqlMode", "standard")
          .containsEntry("setting.defaultIsolation", "read committed");
    }
    ClusterComparison.Result compared =
        new ClusterComparison(PeerLogin.NOBODY, TestNodes.DATABASE, (int) PATIENCE.toMillis())
            .run(new InetSocketAddress("127.0.0.1", leader.clientPort()));
    assertThat(compared.missing()).isEmpty();
    assertThat(compared.same()).as(compared.text()).isTrue();
  }

  private LockstepNode awaitLeader() {
    LockstepNode leader =
        await()
            .atMost(PATIENCE)
            .until(
                () -> nodes.values().stream().filter(node -> node.status().leads()).findAny(),
                Optional::isPresent)
            .orElseThrow();
    TestNodes.awaitLead(leader);
    return leader;
  }

  /** The first member that founds the database can propose nothing else. */
  private ReplicatedLog dying(ReplicatedLog log, NodeConfig member, boolean isLogged) {
    return (ReplicatedLog)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ReplicatedLog.class},
            (_, method, arguments) -> {
              if (method.getName().equals("propose") && arguments[1] instanceof Proposal proposal) {
                boolean founds = CommandType.FOUND_DATABASE.isTypeOf(proposal.command());
                if (founds) {
                  founder.complete(member);
                }
                if (member.equals(founder.getNow(null)) && !(founds && isLogged)) {
                  proposal.failed(new LogFailure(LogFailure.Kind.BUSY, "the node dies"));
                  return null;
                }
              }
              return method.invoke(log, arguments);
            });
  }
}
