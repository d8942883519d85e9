package dev.lockstep.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Stands between clients and a node, and can halt in the middle of what the node says. */
final class HaltingProxy implements AutoCloseable {
  private static final int BEFORE_THE_HALT = 100;

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicInteger haltMillis = new AtomicInteger();
  private volatile boolean halted;

  HaltingProxy(int port) throws IOException {
    start(() -> {
      while (true) {
        Socket client = opened(server.accept());
        Socket node = opened(new Socket(InetAddress.getLoopbackAddress(), port));
        start(() -> pass(client, node, false));
        start(() -> pass(node, client, true));
      }
    });
  }

  int port() {
    return server.getLocalPort();
  }

  /** The next bytes of the node come as a few first, and the rest later. */
  void haltInTheNextRecord(int millis) {
    haltMillis.set(millis);
  }

  boolean hasHalted() {
    return halted;
  }

  private Socket opened(Socket socket) {
    sockets.add(socket);
    return socket;
  }

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  private static void start(Task task) {
    Thread thread =
        new Thread(
            () -> {
              try {
                task.run();
              } catch (IOException | InterruptedException e) {
                // One of the two is gone, or the test is over.
              }
            },
            "halting-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  private void pass(Socket from, Socket to, boolean mayHalt)
      throws IOException, InterruptedException {
    byte[] bytes = new byte[1 << 16];
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
        int sent = 0;
        int halt = mayHalt && count > BEFORE_THE_HALT ? haltMillis.getAndSet(0) : 0;
        if (halt > 0) {
          out.write(bytes, 0, BEFORE_THE_HALT);
          sent = BEFORE_THE_HALT;
          Thread.sleep(halt);
          halted = true;
        }
        out.write(bytes, sent, count - sent);
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
