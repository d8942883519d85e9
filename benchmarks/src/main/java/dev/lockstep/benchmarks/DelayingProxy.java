package dev.lockstep.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/**
 * A TCP proxy that simulates network latency by delaying the data that clients send. It affects
 * only real network traffic, whereas {@link SimulatedLatency} also delays JDBC calls that need no
 * round trip.
 */
final class DelayingProxy implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final String url;

  /**
   * Starts a proxy in front of the server named in the JDBC URL, which must be a single server on
   * this machine.
   */
  DelayingProxy(String serverUrl, Duration delay) throws IOException {
    int port = URI.create(serverUrl.substring("jdbc:".length())).getPort();
    url = serverUrl.replace(":" + port + "/", ":" + server.getLocalPort() + "/");
    threads.execute(() -> accept(port, delay));
  }

  String url() {
    return url;
  }

  private void accept(int port, Duration delay) {
    try {
      while (true) {
        Socket client = server.accept();
        Socket database = new Socket(InetAddress.getLoopbackAddress(), port);
        threads.execute(() -> forward(client, database, delay));
        threads.execute(() -> forward(database, client, Duration.ZERO));
      }
    } catch (IOException e) {
      if (!server.isClosed()) {
        throw new IllegalStateException("the proxy failed", e);
      }
    }
  }

  private static void forward(Socket from, Socket to, Duration delay) {
    byte[] buffer = new byte[1 << 16];
    try (from;
        to) {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        LockSupport.parkNanos(delay.toNanos());
        to.getOutputStream().write(buffer, 0, count);
      }
    } catch (IOException closed) {
      // One side has closed the connection, which ends both directions.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdown();
  }
}
