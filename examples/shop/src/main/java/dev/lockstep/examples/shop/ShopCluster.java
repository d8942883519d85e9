package dev.lockstep.examples.shop;

import dev.lockstep.protocol.Topology;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A local cluster of three node processes. Closing the cluster terminates the processes, whatever
 * their state.
 */
final class ShopCluster implements AutoCloseable {
  static final String DATABASE = "shop";

  private static final int NODES = 3;
  private static final String HOST = "127.0.0.1";

  /** The number added to a node's client port to get its Raft port. */
  private static final int RAFT_PORT_OFFSET = 10;

  private static final int POLL_MILLIS = 20;
  private static final int LOG_LINES = 15;

  private final List<ShopNode> nodes = new ArrayList<>();

  /**
   * Creates a cluster without starting it.
   *
   * @param base the parent of the nodes' data directories
   * @param firstPort the first node's client port; the other nodes use the following ports
   */
  ShopCluster(Path base, int firstPort) {
    List<NodeAddress> addresses = new ArrayList<>();
    for (int i = 0; i < NODES; i++) {
      int clientPort = firstPort + i;
      addresses.add(
          new NodeAddress("n" + (i + 1), HOST, clientPort + RAFT_PORT_OFFSET, clientPort));
    }
    String members = addresses.stream().map(NodeAddress::member).collect(Collectors.joining(","));
    addresses.forEach(address -> nodes.add(new ShopNode(address, members, base)));
  }

  List<ShopNode> nodes() {
    return List.copyOf(nodes);
  }

  String url() {
    return nodes.stream()
        .map(node -> node.address().forClients())
        .collect(Collectors.joining(",", "jdbc:lockstep://", "/" + DATABASE));
  }

  /**
   * Starts all nodes.
   *
   * @throws DemoFailure if one of their ports is in use
   */
  void start() throws IOException {
    for (ShopNode node : nodes) {
      requireFree(node.address().clientPort());
      requireFree(node.address().raftPort());
    }
    for (ShopNode node : nodes) {
      node.start();
    }
  }

  /**
   * Waits until all running nodes agree on a running leader.
   *
   * @param teller receives periodic progress messages
   * @throws DemoFailure if a node exits, or the nodes stop making progress
   */
  ShopNode awaitLeader(Consumer<String> teller) throws InterruptedException {
    List<ShopNode> running = nodes.stream().filter(ShopNode::isRunning).toList();
    Patience patience =
        new Patience("a leader that all nodes know", Patience.LIMIT, System::nanoTime, teller);
    while (true) {
      requireRunning(running);
      Map<ShopNode, Topology> answers = new LinkedHashMap<>();
      for (ShopNode node : running) {
        Leadership.ask(node.address()).ifPresent(topology -> answers.put(node, topology));
      }
      Optional<ShopNode> leader = commonLeader(running, answers);
      if (leader.isPresent()) {
        return leader.get();
      }
      patience.look(
          running.stream()
              .map(node -> state(node, answers.get(node)))
              .collect(Collectors.joining(", ")));
      Thread.sleep(POLL_MILLIS);
    }
  }

  private static Optional<ShopNode> commonLeader(
      List<ShopNode> running, Map<ShopNode, Topology> answers) {
    Set<String> leaders =
        answers.values().stream().map(Topology::leader).collect(Collectors.toSet());
    if (answers.size() < running.size() || leaders.size() != 1) {
      return Optional.empty();
    }
    return running.stream().filter(node -> leaders.contains(node.address().id())).findFirst();
  }

  private static String state(ShopNode node, Topology answer) {
    String id = node.address().id();
    if (answer == null) {
      return "%s does not answer yet (%d s of processor time)".formatted(id, node.cpuSeconds());
    }
    return answer.leader().isEmpty()
        ? "%s knows no leader of term %d".formatted(id, answer.term())
        : "%s follows %s in term %d".formatted(id, answer.leader(), answer.term());
  }

  private static void requireRunning(List<ShopNode> expected) {
    for (ShopNode node : expected) {
      if (!node.isRunning()) {
        throw new DemoFailure(
            node.address().id()
                + " has ended. The end of "
                + node.log()
                + ":\n"
                + node.lastLogLines(LOG_LINES));
      }
    }
  }

  private static void requireFree(int port) throws IOException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(HOST), port);
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(address);
    } catch (java.net.BindException e) {
      throw new DemoFailure(
          "Port "
              + port
              + " is in use. Another one can be given by --port, for example --port "
              + (port + 1_000),
          e);
    }
  }

  /** Stops all nodes. Called by both the main thread and the shutdown hook. */
  @Override
  public synchronized void close() {
    nodes.forEach(ShopNode::requestStop);
    boolean interrupted = false;
    for (ShopNode node : nodes) {
      try {
        node.awaitStopped();
      } catch (InterruptedException e) {
        node.requestStop();
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
