package dev.lockstep.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A TCP proxy that simulates network latency by delaying the data that clients send. As on a real
 * network, messages that are sent together travel together, and a client that does not wait for an
 * answer loses no time.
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
        threads.execute(() -> forwardLate(client, database, delay.toNanos()));
        threads.execute(() -> forward(database, client));
      }
    } catch (IOException e) {
      if (!server.isClosed()) {
        throw new IllegalStateException("the proxy failed", e);
      }
    }
  }

  private static void forward(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // One side has closed the connection, which ends both directions.
    }
  }

  /** Keeps reading while earlier bytes wait, so that their delays do not add up. */
  private static void forwardLate(Socket from, Socket to, long delayNanos) {
    ScheduledExecutorService line = Executors.newSingleThreadScheduledExecutor();
    byte[] buffer = new byte[1 << 16];
    try {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        byte[] bytes = Arrays.copyOf(buffer, count);
        schedule(line, delayNanos, () -> to.getOutputStream().write(bytes));
      }
    } catch (IOException closed) {
      // One side has closed the connection, which ends both directions.
    } finally {
      schedule(line, delayNanos, to::close);
      line.shutdown();
    }
  }

  private interface Delivery {
    void run() throws IOException;
  }

  private static void schedule(ScheduledExecutorService line, long delayNanos, Delivery delivery) {
    // A delivery fails only on a broken socket, which the other direction notices.
    var unused =
        line.schedule(
            () -> {
              delivery.run();
              return null;
            },
            delayNanos,
            TimeUnit.NANOSECONDS);
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdown();
  }
}
