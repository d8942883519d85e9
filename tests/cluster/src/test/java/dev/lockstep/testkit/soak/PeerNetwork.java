package dev.lockstep.testkit.soak;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.function.BiPredicate;

/**
 * Carries the traffic between nodes, and can withhold it as a cut cable does. A node is known by
 * its advertised Raft port. Thread-safe.
 */
final class PeerNetwork {
  private final Relay relay;
  private BiPredicate<Integer, Integer> cut = (from, to) -> false;

  PeerNetwork(Relay relay) {
    this.relay = relay;
  }

  /** Forwards a node's advertised port to the address at which the node listens. */
  void forward(int advertised, InetSocketAddress bound) throws IOException {
    relay.forward(advertised, bound, (caller, node) -> carry(caller, node, advertised));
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

  private void carry(Socket caller, Socket node, int to) throws IOException, InterruptedException {
    // The first frame is a PeerGreeting, which ends with the caller's advertised port.
    byte[] greeting = Relay.readFrame(caller);
    int from =
        Short.toUnsignedInt(ByteBuffer.wrap(greeting).getShort(greeting.length - Short.BYTES));
    awaitLink(from, to);
    Relay.writeFrame(node, greeting);
    relay.start(() -> copy(node, caller, to, from));
    copy(caller, node, from, to);
  }

  private void copy(Socket source, Socket target, int from, int to)
      throws IOException, InterruptedException {
    try (source;
        target) {
      InputStream in = source.getInputStream();
      byte[] bytes = new byte[1 << 14];
      for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
        awaitLink(from, to);
        target.getOutputStream().write(bytes, 0, count);
      }
    }
  }
}
