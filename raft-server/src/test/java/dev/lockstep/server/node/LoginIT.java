package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.ClientMessage.Login;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.MessageType;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Challenge;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Welcome;
import dev.lockstep.protocol.StateRequest;
import dev.lockstep.protocol.scram.ScramClient;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.node.admin.AdminClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Strangers at a node whose cluster has users, close to the wire. */
final class LoginIT {
  private static final long HANDSHAKE_MILLIS = 4_000;
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final Secret CLUSTER = new Secret("of the nodes");
  private static final Secret ADMIN = new Secret("of the administrator");

  @TempDir static Path data;
  private static LockstepNode node;

  @BeforeAll
  static void start() throws Exception {
    node =
        LockstepNode.start(
            TestNodes.single(data)
                .withLimits(NodeLimits.DEFAULT.withHandshakeTimeoutMillis(HANDSHAKE_MILLIS))
                .withSecurity(new NodeSecurity(null, CLUSTER, ADMIN, true)));
    await().atMost(PATIENCE).until(() -> logIn("admin", ADMIN.text()) instanceof Welcome);
    try (ProtocolClient admin = new ProtocolClient(node.clientPort())) {
      assertThat(logIn(admin, "admin", ADMIN.text())).isInstanceOf(Welcome.class);
      admin.openSession();
      assertThat(admin.execute("CREATE USER clerk PASSWORD 'clerk'"))
          .isInstanceOf(ServerMessage.Executed.class);
    }
  }

  @AfterAll
  static void stop() {
    node.stop();
  }

  private static Hello hello(String user) {
    return new Hello(Frame.VERSION, Frame.VERSION, TestNodes.DATABASE, user, Map.of());
  }

  private static ServerMessage logIn(String user, String password) throws IOException {
    try (ProtocolClient client = new ProtocolClient(node.clientPort())) {
      return logIn(client, user, password);
    }
  }

  private static ServerMessage logIn(ProtocolClient client, String user, String password)
      throws IOException {
    ScramClient scram = new ScramClient(password, null);
    ServerMessage answer = client.ask(hello(user));
    if (answer instanceof Challenge) {
      answer = client.ask(new Login(scram.first()));
    }
    return answer instanceof Challenge challenge
        ? client.ask(new Login(scram.answer(challenge.text())))
        : answer;
  }

  @ParameterizedTest
  @EnumSource(MessageType.class)
  void nothingButTheLoginIsTakenBeforeItIsDone(MessageType type) throws IOException {
    if (type == MessageType.LOGIN) {
      return;
    }
    byte[] frame = ByteBuffer.allocate(9).putInt(5).put((byte) type.code()).putInt(7).array();
    for (boolean greeted : new boolean[] {false, true}) {
      try (ProtocolClient stranger = new ProtocolClient(node.clientPort())) {
        if (greeted) {
          assertThat(stranger.ask(hello("clerk"))).isInstanceOf(Challenge.class);
        }
        stranger.sendBytes(frame);
        assertThat(((Failure) stranger.receive().message()).kind()).isEqualTo(FailureKind.PROTOCOL);
        assertThat(stranger.isAtEnd()).isTrue();
      }
    }
  }

  @Test
  void aLoginThatTakesTooLongOrIsTooLargeEnds() throws IOException {
    try (ProtocolClient slow = new ProtocolClient(node.clientPort());
        ProtocolClient large = new ProtocolClient(node.clientPort())) {
      slow.ask(hello("clerk"));
      large.ask(hello("clerk"));
      large.sendBytes(ByteBuffer.allocate(4).putInt(Limits.HELLO_BYTES_MAX + 1).array());
      assertThat(((Failure) large.receive().message()).kind()).isEqualTo(FailureKind.PROTOCOL);
      assertThat(((Failure) slow.receive().message()).message())
          .isEqualTo("no login within " + HANDSHAKE_MILLIS + " ms");
      assertThat(slow.isAtEnd()).isTrue();
    }
  }

  @Test
  void whatWasHeardOfALoginIsOfNoUse() throws IOException {
    ScramClient scram = new ScramClient("clerk", null);
    Login first = new Login(scram.first());
    Login last;
    try (ProtocolClient clerk = new ProtocolClient(node.clientPort())) {
      clerk.ask(hello("clerk"));
      last = new Login(scram.answer(((Challenge) clerk.ask(first)).text()));
      assertThat(clerk.ask(last)).isInstanceOf(Welcome.class);
    }
    try (ProtocolClient thief = new ProtocolClient(node.clientPort())) {
      thief.ask(hello("clerk"));
      thief.ask(first);
      assertThat(((Failure) thief.ask(last)).sqlState()).isEqualTo("28P01");
    }
  }

  @Test
  void nobodyLearnsWhoExists() throws IOException {
    for (String user : List.of("clerk", "nobody")) {
      assertThat(saltFor(user)).hasSize(24).isEqualTo(saltFor(user));
    }
    String known = ((Failure) logIn("clerk", "x")).message();
    String unknown = ((Failure) logIn("nobody", "x")).message();
    assertThat(unknown).isEqualTo(known.replace("clerk", "nobody"));
  }

  private static String saltFor(String user) throws IOException {
    try (ProtocolClient client = new ProtocolClient(node.clientPort())) {
      client.ask(hello(user));
      String challenge = ((Challenge) client.ask(new Login("n,,n=,r=abc"))).text();
      assertThat(challenge).endsWith(",i=4096");
      return Arrays.stream(challenge.split(","))
          .filter(part -> part.startsWith("s="))
          .map(part -> part.substring(2))
          .findFirst()
          .orElseThrow();
    }
  }

  @Test
  void guessingIsSlowForOneUserOnly() throws IOException {
    long began = System.nanoTime();
    for (int i = 0; i < 5; i++) {
      assertThat(((Failure) logIn("victim", "guess " + i)).sqlState()).isEqualTo("28P01");
    }
    // 50, 100, 200 and 400 ms between them.
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(749));
    assertThat(logIn("admin", ADMIN.text())).isInstanceOf(Welcome.class);
  }

  @Test
  void whatNodesAskEachOtherIsNotForUsers() throws IOException {
    try (ProtocolClient clerk = new ProtocolClient(node.clientPort())) {
      assertThat(logIn(clerk, "clerk", "clerk")).isInstanceOf(Welcome.class);
      for (ClientMessage request :
          List.of(
              new StateRequest.FixState(),
              new StateRequest.ReadState(0, 0, 1_000),
              new StateRequest.ReadContent(1, new byte[0], 1, true),
              new AdminRequest.GetMembers())) {
        assertThat(((Failure) clerk.ask(request)).sqlState())
            .as(request.type().toString())
            .isEqualTo("42501");
      }
      assertThat(((AdminResponse.StatusReport) clerk.ask(new AdminRequest.GetStatus())).values())
          .containsKey("role")
          .doesNotContainKey("file");
    }
    PeerLogin asNode = new NodeSecurity(null, CLUSTER, null, true).login();
    try (AdminClient peer =
        AdminClient.open(asNode, "127.0.0.1", node.clientPort(), TestNodes.DATABASE, 5_000)
            .client()) {
      assertThat(peer.ask(ServerMessage.Done.class, new StateRequest.FixState()).appliedIndex())
          .isPositive();
    }
    assertThat(((Failure) logIn("lockstep-node", "clerk")).sqlState()).isEqualTo("28P01");
  }
}
