package dev.lockstep.server.node.admin;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Checks whether ports accept connections from this machine. The ports are probed in parallel, each
 * on a thread {@code lockstep-reach-<address>} with a one-second timeout.
 */
public final class PeerPorts {
  /** The word that a report shows for a port that accepted the connection. */
  public static final String REACHED = "reached";

  private static final int CONNECT_MILLIS = 1_000;

  private PeerPorts() {}

  /**
   * Probes the addresses. Blocks for at most a second, plus the time for DNS lookups.
   *
   * @return the error for each address, or an empty string if it accepted the connection
   */
  public static Map<InetSocketAddress, String> attempt(List<InetSocketAddress> addresses)
      throws InterruptedException {
    List<FutureTask<String>> attempts = new ArrayList<>(addresses.size());
    for (InetSocketAddress address : addresses) {
      FutureTask<String> attempt = new FutureTask<>(() -> attempt(address));
      attempts.add(attempt);
      DaemonThreads.create("lockstep-reach-" + address.getHostString(), attempt).start();
    }
    Map<InetSocketAddress, String> results = new LinkedHashMap<>();
    for (int i = 0; i < attempts.size(); i++) {
      try {
        results.put(addresses.get(i), attempts.get(i).get());
      } catch (ExecutionException e) {
        results.put(addresses.get(i), String.valueOf(e.getCause()));
      }
    }
    return results;
  }

  private static String attempt(InetSocketAddress address) {
    try (Socket socket = new Socket()) {
      // Resolve the name again, since an earlier result may be stale.
      socket.connect(
          new InetSocketAddress(address.getHostString(), address.getPort()), CONNECT_MILLIS);
      return "";
    } catch (IOException e) {
      return e instanceof UnknownHostException
          ? "the name is not known"
          : String.valueOf(e.getMessage());
    }
  }

  /**
   * Probes the ports of the other nodes, and returns one line {@code node address result} per port.
   */
  static String report(List<NodeConfig.Member> others) {
    Map<InetSocketAddress, String> owners = new LinkedHashMap<>();
    for (NodeConfig.Member other : others) {
      owners.put(InetSocketAddress.createUnresolved(other.host(), other.raftPort()), other.id());
      owners.put(InetSocketAddress.createUnresolved(other.host(), other.clientPort()), other.id());
    }
    StringBuilder text = new StringBuilder();
    try {
      attempt(List.copyOf(owners.keySet()))
          .forEach((address, why) ->
              text.append(owners.get(address))
                  .append(' ')
                  .append(address.getHostString())
                  .append(':')
                  .append(address.getPort())
                  .append(' ')
                  .append(why.isEmpty() ? REACHED : why)
                  .append('\n'));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return text.toString();
  }
}
