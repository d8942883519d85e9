package dev.lockstep.server.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.protocol.AdminRequest.ChangeMember.Change;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Welcome;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionRequest.OpenSession;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node refuses and what it answers while its protocol or format is not served. */
final class ServingGateIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir private Path data;

  private static ServerMessage greetAsDriver(LockstepNode node, int versionMin, int versionMax)
      throws IOException {
    try (ProtocolClient client = new ProtocolClient(node.clientPort())) {
      return client.ask(
          new Hello(
              versionMin,
              versionMax,
              TestNodes.DATABASE,
              "",
              Map.of(SqlModes.SUPPORTS_STANDARD, "true")));
    }
  }

  private static ServerMessage greetAsDriver(LockstepNode node) throws IOException {
    return greetAsDriver(node, Frame.OLDEST_VERSION, Frame.VERSION);
  }

  private static void assertAtGate(ServerMessage answer, String reason) {
    assertThat(answer)
        .isInstanceOfSatisfying(
            Failure.class,
            failure -> {
              assertThat(failure.kind()).isEqualTo(FailureKind.UNAVAILABLE);
              assertThat(failure.sqlState()).isEqualTo("57P03");
              assertThat(failure.message()).contains(reason);
              assertThat(failure.topology().members()).isNotEmpty();
            });
  }

  private static String status(LockstepNode node, String name) {
    return node.status().values().get(name);
  }

  @Test
  void onlyTheLastTwoProtocolsAreSpoken() throws Exception {
    try (LockstepNode node = LockstepNode.start(TestNodes.single(data))) {
      await().atMost(PATIENCE).until(() -> greetAsDriver(node) instanceof Welcome);

      // The versions that the drivers of 0.4.0 and 0.5.0 name.
      Failure refusal = (Failure) greetAsDriver(node, 1, 5);
      Welcome released = (Welcome) greetAsDriver(node, 1, 6);

      assertThat(refusal.kind()).isEqualTo(FailureKind.PROTOCOL);
      assertThat(refusal.sqlState()).isEqualTo("08P01");
      assertThat(refusal.message()).endsWith("use a driver of release 0.5.0 or later");
      assertThat(released.version()).isEqualTo(6);
      assertThat(released.standardMode()).isTrue();
      assertThat(((Welcome) greetAsDriver(node)).settings())
          .isEqualTo(
              Map.of(Welcome.DEFAULT_ISOLATION, "read committed", Welcome.TIMESTAMPS, "local"));
    }
  }

  @Test
  void noDriverLearnsAKindBeforeTheFounding() throws Exception {
    try (LockstepNode alone = LockstepNode.start(TestNodes.firstOf(data, 3));
        ProtocolClient tool = ProtocolClient.connect(alone.clientPort(), TestNodes.DATABASE)) {
      assertAtGate(greetAsDriver(alone), "node n1 waits for the founding");
      assertThat(tool.ask(new AdminRequest.GetStatus()))
          .isInstanceOf(AdminResponse.StatusReport.class);
    }
  }

  @Test
  void memberThatHoldsTheFormatBackIsNamedAndCanBeRemoved() throws Exception {
    List<NodeConfig> configs = TestNodes.configs(data, 2);
    try (LockstepNode old = LockstepNode.start(configs.get(1).withFormatMax(5))) {
      try (LockstepNode founder = LockstepNode.start(configs.get(0).withFormatMax(5))) {
        await().atMost(PATIENCE).until(() -> status(founder, "format.agreed").equals("5"));
      }
      try (LockstepNode upgraded = LockstepNode.start(configs.get(0));
          ProtocolClient tool = ProtocolClient.connect(upgraded.clientPort(), TestNodes.DATABASE);
          ProtocolClient other = ProtocolClient.connect(old.clientPort(), TestNodes.DATABASE)) {
        List<ClusterMember> members =
            ((AdminResponse.Members) tool.ask(new AdminRequest.GetMembers())).members();
        await()
            .atMost(PATIENCE)
            .untilAsserted(() -> {
              other.ask(new ChangeMember("", Change.LEAD, members.get(0), false));
              assertAtGate(
                  greetAsDriver(upgraded),
                  "in format 5, and serves from format 6 on: upgrade or remove the members that"
                      + " hold it back (n2 ");
            });
        for (ClientMessage request :
            List.of(
                tool.call("SELECT 1").build(),
                tool.call("CREATE TABLE t (a int)").transaction(1).build(),
                new ClientMessage.Describe("SELECT 1", 0),
                new OpenSession(SessionId.random()))) {
          assertAtGate(tool.ask(request), "in format 5");
        }

        await()
            .atMost(PATIENCE)
            .until(() ->
                tool.ask(new ChangeMember("", Change.REMOVE, members.get(1), false))
                    instanceof ServerMessage.Done);

        await().atMost(PATIENCE).until(() -> greetAsDriver(upgraded) instanceof Welcome);
        assertThat(tool.query("SELECT 1")).containsExactly(List.of(1L));
      }
    }
  }
}
