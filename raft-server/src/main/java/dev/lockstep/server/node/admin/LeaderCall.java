package dev.lockstep.server.node.admin;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.node.PeerLogin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the leader by asking any node, and sends a blocking request to the leader. */
public final class LeaderCall {
  private LeaderCall() {}

  /** Sends a request to the leader, anonymously and without TLS. */
  public static <T extends ServerMessage> T ask(
      List<InetSocketAddress> nodes, Class<T> expected, ClientMessage request, int timeoutMillis)
      throws IOException {
    return ask(PeerLogin.NOBODY, nodes, expected, request, timeoutMillis);
  }

  /**
   * Signals that some nodes responded but none is currently the leader. The request was not
   * executed.
   */
  public static final class NoLeaderException extends IOException {
    private static final long serialVersionUID = 1L;

    NoLeaderException(String why) {
      super(why);
    }
  }

  /**
   * Sends a request to the leader and returns the response.
   *
   * @param login the credentials
   * @param nodes the client addresses of any nodes; all IP addresses of each host name may be tried
   * @param timeoutMillis the timeout for each response
   * @throws AdminClient.RefusedException if the leader rejects the request
   * @throws NoLeaderException if there is no leader
   * @throws IOException if no node responds, or if the leader's response is missing and the outcome
   *     is unknown
   */
  public static <T extends ServerMessage> T ask(
      PeerLogin login,
      List<InetSocketAddress> nodes,
      Class<T> expected,
      ClientMessage request,
      int timeoutMillis)
      throws IOException {
    Deque<InetSocketAddress> toAsk = new ArrayDeque<>(resolved(nodes));
    Set<InetSocketAddress> asked = new LinkedHashSet<>();
    List<String> answers = new ArrayList<>();
    boolean answered = false;
    while (!toAsk.isEmpty()) {
      InetSocketAddress next = toAsk.poll();
      if (!asked.add(next)) {
        continue;
      }
      AdminClient.Opened opened;
      try {
        opened = AdminClient.open(login, next, "", timeoutMillis);
      } catch (IOException e) {
        answers.add(next.getHostString() + ":" + next.getPort() + ": " + e.getMessage());
        continue;
      }
      answered = true;
      try (AdminClient client = opened.client()) {
        Topology topology = opened.welcome().topology();
        if (topology.leader().equals(opened.welcome().nodeId())) {
          return client.ask(expected, request);
        }
        answers.add(
            opened.welcome().nodeId()
                + (topology.leader().isEmpty()
                    ? " knows no leader"
                    : " says that " + topology.leader() + " leads"));
        leader(topology).ifPresent(toAsk::addFirst);
      } catch (AdminClient.RefusedException e) {
        if (e.failure().kind() != FailureKind.NOT_LEADER) {
          throw e;
        }
        answers.add(e.getMessage());
        leader(e.failure().topology()).ifPresent(toAsk::addFirst);
      }
    }
    String why = "no leader was found: " + String.join("; ", answers);
    throw answered ? new NoLeaderException(why) : new IOException(why);
  }

  private static Optional<InetSocketAddress> leader(Topology topology) {
    return topology.leadingMember().map(leader -> address(leader.host(), leader.port()));
  }

  public static InetSocketAddress address(String host, int port) {
    return new InetSocketAddress(host, port);
  }

  /** Resolves each host name to all its addresses. */
  public static List<InetSocketAddress> resolved(List<InetSocketAddress> nodes) throws IOException {
    List<InetSocketAddress> all = new ArrayList<>();
    IOException failure = null;
    for (InetSocketAddress node : nodes) {
      try {
        for (InetAddress address : InetAddress.getAllByName(node.getHostString())) {
          all.add(new InetSocketAddress(address, node.getPort()));
        }
      } catch (IOException e) {
        failure = new IOException("unknown host " + node.getHostString(), e);
      }
    }
    if (all.isEmpty() && failure != null) {
      throw failure;
    }
    return all;
  }
}
