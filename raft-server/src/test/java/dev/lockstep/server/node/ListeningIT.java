package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where nodes listen that do not have a plain address of their own. */
@Tag("slow")
final class ListeningIT {

  @TempDir private Path data;

  private static NodeConfig config(Path data, String host) throws IOException {
    List<Integer> ports = FreePorts.find(2);
    NodeConfig.Member member =
        NodeConfig.Member.parse("n1=%s:%d:%d".formatted(host, ports.get(0), ports.get(1)));
    return new NodeConfig(TestNodes.CLUSTER, "n1", List.of(member), data);
  }

  private static void startAndStop(NodeConfig config) throws Exception {
    try (LockstepNode node = LockstepNode.start(config)) {
      TestNodes.awaitLead(node);
    }
  }

  /** The engine writes the address into its log, and must understand it when it reads it. */
  @Test
  void nodeWithALiteralIpv6AddressStartsAgain() throws Exception {
    NodeConfig config = config(data, "[::1]");
    try (Socket any = new Socket()) {
      any.bind(new InetSocketAddress("::1", 0));
    } catch (IOException e) {
      Assumptions.abort("this machine has no IPv6: " + e.getMessage());
    }

    startAndStop(config);
    startAndStop(config);
  }

  /** As behind NAT, where the node has another address than the others use. */
  @Test
  void portForNodesListensWhereItIsToldTo() throws Exception {
    NodeConfig config = config(data, "127.0.0.2").withNodeBind("127.0.0.1");
    int port = config.members().get(0).raftPort();

    try (LockstepNode node = LockstepNode.start(config)) {
      TestNodes.awaitLead(node);
      new Socket("127.0.0.1", port).close();
      assertThatThrownBy(() -> new Socket("127.0.0.2", port).close())
          .isInstanceOf(ConnectException.class);
    }
  }
}
