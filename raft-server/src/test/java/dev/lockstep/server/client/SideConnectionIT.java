package dev.lockstep.server.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.ClientMessage.Login;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Challenge;
import dev.lockstep.protocol.ServerMessage.Done;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Welcome;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionRequest;
import dev.lockstep.protocol.scram.ScramClient;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A second connection that shows the key of the first instead of a password. */
final class SideConnectionIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String PASSWORD = "of the administrator";

  private static LockstepNode node;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    node =
        LockstepNode.start(
            TestNodes.single(data)
                .withSecurity(new NodeSecurity(null, null, new Secret(PASSWORD), true)));
    await()
        .atMost(PATIENCE)
        .until(() -> {
          try (ProtocolClient client = connect()) {
            return logIn(client) instanceof Welcome;
          }
        });
  }

  @AfterAll
  static void stop() {
    node.stop();
  }

  private static ProtocolClient connect() throws IOException {
    return new ProtocolClient(node.clientPort());
  }

  private static Hello hello(Map<String, String> properties) {
    return new Hello(Frame.VERSION, Frame.VERSION, TestNodes.DATABASE, "admin", properties);
  }

  private static ServerMessage logIn(ProtocolClient client) throws IOException {
    ScramClient scram = new ScramClient(PASSWORD, null);
    return client.ask(hello(Map.of())) instanceof Challenge
            && client.ask(new Login(scram.first())) instanceof Challenge challenge
        ? client.ask(new Login(scram.answer(challenge.text())))
        : null;
  }

  private static ServerMessage greetBeside(String key) throws IOException {
    try (ProtocolClient side = connect()) {
      return side.ask(hello(Map.of(Hello.BESIDE, key)));
    }
  }

  @Test
  void itOnlyCancelsAndRenews() throws Exception {
    try (ProtocolClient owner = connect();
        ProtocolClient side = connect()) {
      Welcome first = (Welcome) logIn(owner);
      owner.openSession();

      Welcome second = (Welcome) side.ask(hello(Map.of(Hello.BESIDE, first.connectionKey())));

      assertThat(side.ask(new SessionRequest.RenewSession(owner.session())))
          .isInstanceOf(Done.class);
      assertThat(side.ask(new ClientMessage.Cancel(first.connection(), first.cancelKey())))
          .isInstanceOf(Done.class);
      for (ClientMessage request :
          List.of(
              side.call("SELECT 1").build(),
              new SessionRequest.OpenSession(SessionId.random()),
              new AdminRequest.GetStatus())) {
        assertThat(((Failure) side.ask(request)).sqlState()).isEqualTo("28000");
      }
      assertThat(greetBeside(second.connectionKey())).isInstanceOf(Challenge.class);
    }
  }

  @Test
  void aWrongKeyNeedsThePassword() throws Exception {
    try (ProtocolClient owner = connect()) {
      Welcome first = (Welcome) logIn(owner);

      for (String key :
          List.of(
              "",
              ":",
              "x:y",
              first.connection() + "",
              first.connection() + ":" + ~first.cancelKey())) {
        assertThat(greetBeside(key)).as(key).isInstanceOf(Challenge.class);
      }
    }
  }

  @Test
  void theKeyEndsWithItsConnection() throws Exception {
    Welcome closed;
    try (ProtocolClient operator = connect();
        ProtocolClient owner = connect()) {
      closed = (Welcome) logIn(operator);
      Welcome ended = (Welcome) logIn(owner);

      operator.ask(new AdminRequest.EndConnection(ended.connection(), true));

      assertThat(greetBeside(ended.connectionKey())).isInstanceOf(Challenge.class);
    }
    await().atMost(PATIENCE).until(() -> greetBeside(closed.connectionKey()) instanceof Challenge);
  }
}
