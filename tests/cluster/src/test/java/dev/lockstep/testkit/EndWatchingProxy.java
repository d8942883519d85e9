package dev.lockstep.testkit;

import dev.lockstep.protocol.Frame;
import dev.lockstep.protocol.MessageType;
import dev.lockstep.protocol.WireWriter;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Stands between one connection and a node, and counts the round trips of transactions. It holds
 * each Commit and Rollback back, and sends it in one write with the client's next message. A client
 * that waits for the end reveals itself, because its next message is a Ping.
 */
final class EndWatchingProxy implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicInteger roundTrips = new AtomicInteger();
  private final Socket node;

  EndWatchingProxy(int port) throws IOException {
    this.node = new Socket(InetAddress.getLoopbackAddress(), port);
    threads.execute(this::passRequests);
  }

  int port() {
    return server.getLocalPort();
  }

  /** Returns for how many statements and ends the client has waited. */
  int roundTrips() {
    return roundTrips.get();
  }

  private void passRequests() {
    try (Socket client = server.accept()) {
      threads.execute(() -> passAnswers(client));
      DataInputStream in = new DataInputStream(client.getInputStream());
      WireWriter held = new WireWriter();
      while (true) {
        Frame frame = Frame.decodeFromClient(in.readNBytes(in.readInt()));
        MessageType type = frame.message().type();
        if (type == MessageType.EXECUTE || (type == MessageType.PING && held.size() > 0)) {
          roundTrips.incrementAndGet();
        }
        Frame.encode(held, frame.requestId(), frame.message());
        if (type != MessageType.COMMIT && type != MessageType.ROLLBACK) {
          node.getOutputStream().write(held.buffer(), 0, held.size());
          held.reset();
        }
      }
    } catch (IOException e) {
      // One of the two is gone, or the test is over.
    }
  }

  private void passAnswers(Socket client) {
    try (client) {
      node.getInputStream().transferTo(client.getOutputStream());
    } catch (IOException e) {
      // One of the two is gone, or the test is over.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    node.close();
    threads.shutdown();
  }
}
