package dev.lockstep.testkit;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Allocates loopback ports for test nodes. Each JVM claims its own range, so that parallel tests
 * never collide, even while a node is down. The ranges lie below the ephemeral ports, because an
 * outgoing connection could otherwise take the port of a stopped node.
 */
public final class FreePorts {
  private static final int FIRST = 10_000;
  private static final int BEYOND_LAST = 32_000;
  private static final int RANGE = 200;

  /** Listens on the first port of this JVM's range until the JVM exits, to reserve the range. */
  private static ServerSocket claim;

  private static int next;

  private FreePorts() {}

  /** Returns consecutive free ports, which are not returned again until the range wraps around. */
  public static synchronized List<Integer> find(int count) throws IOException {
    if (claim == null) {
      claim = claimRange();
      next = claim.getLocalPort() + 1;
    }
    int end = claim.getLocalPort() + RANGE;
    for (int attempt = 0; attempt < 2 * RANGE; attempt++) {
      if (next + count > end) {
        next = claim.getLocalPort() + 1;
      }
      List<Integer> ports = IntStream.range(next, next + count).boxed().toList();
      if (areFree(ports)) {
        next += count;
        return ports;
      }
      next++;
    }
    throw new BindException("no " + count + " free ports from " + claim.getLocalPort() + " on");
  }

  private static ServerSocket claimRange() throws IOException {
    int ranges = (BEYOND_LAST - FIRST) / RANGE;
    int start = ThreadLocalRandom.current().nextInt(ranges);
    for (int i = 0; i < ranges; i++) {
      int port = FIRST + (start + i) % ranges * RANGE;
      try {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
      } catch (BindException taken) {
        // Another JVM has claimed this range.
      }
    }
    throw new BindException("other tests have all ports from " + FIRST + " to " + BEYOND_LAST);
  }

  private static boolean areFree(List<Integer> ports) throws IOException {
    for (int port : ports) {
      try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        if (!socket.isBound()) {
          return false;
        }
      } catch (BindException taken) {
        return false;
      }
    }
    return true;
  }
}
