package dev.lockstep.testkit.soak;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiPredicate;

/**
 * Carries the traffic between nodes, and can withhold it as a cut cable does. A node is known by
 * its advertised Raft port. Each direction of each connection has a thread.
 */
final class PeerNetwork implements AutoCloseable {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<ServerSocket> listeners = new ArrayList<>();
  private BiPredicate<Integer, Integer> cut = (from, to) -> false;

  /** Forwards a node's advertised port to the port on which the node listens. */
  void forward(int advertised, int bound) throws IOException {
    ServerSocket listener = new ServerSocket(advertised, 50, InetAddress.getLoopbackAddress());
    listeners.add(listener);
    threads.submit(
        () -> {
          while (!listener.isClosed()) {
            Socket caller = listener.accept();
            threads.execute(() -> connect(caller, advertised, bound));
          }
          return null;
        });
  }

  /** Withholds the bytes between the senders and receivers that match. */
  synchronized void cut(BiPredicate<Integer, Integer> links) {
    cut = links;
    notifyAll();
  }

  void heal() {
    cut((from, to) -> false);
  }

  private synchronized void awaitLink(int from, int to) throws InterruptedException {
    while (cut.test(from, to)) {
      wait();
    }
  }

  private void connect(Socket caller, int to, int bound) {
    try (caller;
        Socket node = new Socket(InetAddress.getLoopbackAddress(), bound)) {
      // The first frame is a PeerGreeting, which ends with the caller's advertised port.
      DataInputStream in = new DataInputStream(caller.getInputStream());
      int length = in.readInt();
      ByteBuffer greeting = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
      in.readFully(greeting.array(), Integer.BYTES, length);
      int from = Short.toUnsignedInt(greeting.getShort(greeting.capacity() - Short.BYTES));
      awaitLink(from, to);
      node.getOutputStream().write(greeting.array());
      threads.submit(
          () -> {
            copy(node, caller, to, from);
            return null;
          });
      copy(caller, node, from, to);
    } catch (IOException | InterruptedException e) {
      // One of the nodes is gone, or the network was closed.
    }
  }

  private void copy(Socket source, Socket target, int from, int to)
      throws IOException, InterruptedException {
    try (source;
        target) {
      target.setTcpNoDelay(true);
      InputStream in = source.getInputStream();
      byte[] bytes = new byte[1 << 14];
      for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
        awaitLink(from, to);
        target.getOutputStream().write(bytes, 0, count);
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket listener : listeners) {
      listener.close();
    }
    threads.shutdownNow();
  }
}
