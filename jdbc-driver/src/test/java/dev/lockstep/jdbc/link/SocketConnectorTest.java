package dev.lockstep.jdbc.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

final class SocketConnectorTest {
  private static final int PATIENCE_MILLIS = 30_000;
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  /** Of the same machine; nobody listens there. */
  private static InetAddress dead() throws IOException {
    return InetAddress.getByAddress(new byte[] {127, 0, 0, 77});
  }

  @Test
  void nextAddressOfANameIsTriedWhenOneIsDead() throws IOException {
    try (ServerSocket node = new ServerSocket(0, 1, HERE);
        Socket socket =
            SocketConnector.to(
                new InetAddress[] {dead(), HERE}, node.getLocalPort(), PATIENCE_MILLIS, true)) {
      assertThat(socket.getInetAddress()).isEqualTo(HERE);
      assertThat(socket.getKeepAlive()).isTrue();
    }
  }

  @Test
  void firstFailureIsToldWhenAllAreDead() throws IOException {
    int port;
    try (ServerSocket closed = new ServerSocket(0, 1, HERE)) {
      port = closed.getLocalPort();
    }
    assertThatThrownBy(
            () -> SocketConnector.to(new InetAddress[] {HERE, HERE}, port, PATIENCE_MILLIS, false))
        .isInstanceOf(ConnectException.class)
        .satisfies(e -> assertThat(e.getSuppressed()).hasSize(1));
  }
}
