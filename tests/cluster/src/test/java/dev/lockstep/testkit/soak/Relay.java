package dev.lockstep.testkit.soak;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Listens on the ports that nodes advertise, and connects each caller to the address at which the
 * node really listens. Each connection has its own threads.
 */
final class Relay implements AutoCloseable {
  /** Moves the bytes of one connection. Both sockets are closed when it returns. */
  interface Carrier {
    void carry(Socket caller, Socket node) throws IOException, InterruptedException;
  }

  /** Moves the bytes of one direction of a connection. */
  interface Direction {
    void run() throws IOException, InterruptedException;
  }

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<ServerSocket> listeners = ConcurrentHashMap.newKeySet();

  void forward(int advertised, InetSocketAddress bound, Carrier carrier) throws IOException {
    ServerSocket listener = new ServerSocket(advertised, 200, InetAddress.getLoopbackAddress());
    listeners.add(listener);
    start(() -> {
      while (!listener.isClosed()) {
        Socket caller = listener.accept();
        start(() -> connect(caller, bound, carrier));
      }
    });
  }

  private static void connect(Socket caller, InetSocketAddress bound, Carrier carrier)
      throws IOException, InterruptedException {
    try (caller;
        Socket node = new Socket(bound.getAddress(), bound.getPort())) {
      caller.setTcpNoDelay(true);
      node.setTcpNoDelay(true);
      carrier.carry(caller, node);
    }
  }

  void start(Direction direction) {
    threads.execute(() -> {
      try {
        direction.run();
      } catch (IOException | InterruptedException e) {
        // One end of the connection is gone, or the relay was closed.
      }
    });
  }

  /** Reads a frame of either protocol, and returns what follows its length. */
  static byte[] readFrame(Socket source) throws IOException {
    DataInputStream in = new DataInputStream(source.getInputStream());
    byte[] content = new byte[in.readInt()];
    in.readFully(content);
    return content;
  }

  static void writeFrame(Socket target, byte[] content) throws IOException {
    ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + content.length);
    target.getOutputStream().write(frame.putInt(content.length).put(content).array());
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket listener : listeners) {
      listener.close();
    }
    threads.shutdownNow();
  }
}
