package dev.lockstep.jdbc.link;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.util.concurrent.TimeUnit;

/** Opens a socket to the first address of a host that accepts the connection. */
final class SocketConnector {
  private SocketConnector() {}

  /**
   * Tries the addresses in order.
   *
   * @param timeoutMillis the total timeout for all addresses
   * @throws IOException the first address's failure, if all of them fail
   */
  static Socket to(InetAddress[] addresses, int port, int timeoutMillis, boolean keepAlive)
      throws IOException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    IOException failure = null;
    for (int i = 0; i < addresses.length; i++) {
      long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      // Divide the remaining time, so that an unresponsive address cannot use all of it.
      int share = (int) Math.max(1, left / (addresses.length - i));
      Socket socket = new Socket();
      try {
        socket.setTcpNoDelay(true);
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, keepAlive);
        socket.connect(new InetSocketAddress(addresses[i], port), share);
        return socket;
      } catch (IOException e) {
        socket.close();
        if (failure == null) {
          failure = e;
        } else {
          failure.addSuppressed(e);
        }
      }
    }
    throw failure;
  }
}
