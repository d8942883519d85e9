package dev.lockstep.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The relay that gives the benchmarks their round trip. */
@Tag("slow")
final class DelayingProxyIT {
  @Test
  void allBytesArriveInOrderAlthoughTheClientHasClosed() throws IOException {
    byte[] sent = new byte[1_000];
    new Random(0).nextBytes(sent);
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket server = new ServerSocket(0, 1, loopback);
        DelayingProxy proxy =
            new DelayingProxy(
                "jdbc:test://localhost:" + server.getLocalPort() + "/", Duration.ofMillis(20))) {
      int port = URI.create(proxy.url().substring("jdbc:".length())).getPort();
      try (Socket client = new Socket(loopback, port)) {
        client.setTcpNoDelay(true);
        for (byte one : sent) {
          client.getOutputStream().write(one);
        }
      }

      try (Socket accepted = server.accept()) {
        assertThat(accepted.getInputStream().readAllBytes()).isEqualTo(sent);
      }
    }
  }
}
