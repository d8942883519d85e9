package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.node.TestNodes;
import dev.lockstep.server.node.admin.AdminClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class WaitingPortIT {
  private static final int PATIENCE_MILLIS = 60_000;
  private static final Member LEADER = new Member("n2", "db2", 7410, 7400);

  private InetSocketAddress address;

  @BeforeEach
  void chooseAddress(@TempDir Path directory) throws IOException {
    Member self = TestNodes.firstOf(directory, 3).self();
    address = new InetSocketAddress(self.host(), self.clientPort());
  }

  @Test
  void onlyTheLeaderOfItsOwnClusterTellsTheNodeWhereToAsk() throws IOException {
    try (WaitingPort port = new WaitingPort(address, NodeSecurity.NONE, "shop", "n1")) {
      greet("club", "n1");
      greet("shop", "n3");
      assertThat(port.leader()).isEmpty();

      greet("shop", "n1");
      assertThat(port.leader()).contains(InetSocketAddress.createUnresolved("db2", 7400));
    }
  }

  @Test
  void nodeWithAClusterSecretFollowsNoGreeting() throws IOException {
    NodeSecurity secured = new NodeSecurity(null, new Secret("a secret of the nodes"), null, false);
    try (WaitingPort port = new WaitingPort(address, secured, "shop", "n1")) {
      greet("shop", "n1");

      assertThat(port.leader()).isEmpty();
    }
  }

  @Test
  void nodeThatStopsDuringTheHandshakeIsNoReasonToStopWaiting() throws Exception {
    PeerLogin login = new PeerLogin("", null, SSLContext.getDefault().getSocketFactory());
    try (ServerSocket stopping = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      List<InetSocketAddress> nodes = List.of((InetSocketAddress) stopping.getLocalSocketAddress());
      FutureTask<?> answer =
          new FutureTask<>(
              () -> KnownCluster.ask(login, nodes, PATIENCE_MILLIS, new ArrayList<>()));
      new Thread(answer).start();

      try (Socket accepted = stopping.accept()) {
        accepted.shutdownOutput();
        assertThat(answer.get()).isNull();
      }
    }
  }

  private void greet(String cluster, String member) {
    assertThatThrownBy(() ->
            AdminClient.open(
                PeerLogin.NOBODY,
                address,
                "",
                PATIENCE_MILLIS,
                WaitingPort.greeting(cluster, LEADER, member)))
        .hasMessageContaining("n1 has no data, and waits");
  }
}
