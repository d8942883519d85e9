package dev.lockstep.web.console;

import dev.lockstep.protocol.Topology;
import dev.lockstep.server.cli.admin.ClusterReport;
import dev.lockstep.server.cli.admin.StatusProbe;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.web.server.ClusterAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Asks all members for their status on behalf of one user. The connections stay open, because a
 * login each second would flood the audit log. Safe for use by several threads; no thread waits for
 * a node while it holds the lock.
 */
final class StatusPoller implements AutoCloseable {
  /** How long a report waits for a slow node before using that node's previous status. */
  private static final long WAIT_MILLIS = 400;

  private static final int TIMEOUT_MILLIS = 5_000;
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final ClusterAddress cluster;
  private final PeerLogin login;
  private final Executor threads;
  private final Map<Topology.Member, PolledNode> nodes = new HashMap<>();
  private volatile List<Topology.Member> members = List.of();
  private volatile long usedNanos;
  private boolean closed;

  StatusPoller(ClusterAddress cluster, PeerLogin login, Executor threads) {
    this.cluster = cluster;
    this.login = login;
    this.threads = threads;
  }

  /** Returns the address of a responding node, and updates the member list from that node. */
  InetSocketAddress reachableNode() throws IOException {
    List<String> failures = new ArrayList<>();
    for (InetSocketAddress node : cluster.nodes()) {
      StatusProbe probe =
          new StatusProbe(login, node.getHostString(), node.getPort(), TIMEOUT_MILLIS);
      try (probe) {
        members = probe.members();
        return node;
      } catch (IOException e) {
        failures.add(node.getHostString() + ":" + node.getPort() + ": " + probe.reason(e));
      }
    }
    throw new IOException("no node answers: " + String.join("; ", failures));
  }

  ClusterReport report() throws IOException {
    if (members.isEmpty()) {
      reachableNode();
    }
    List<PolledNode.Status> statuses = askAll().stream().map(CompletableFuture::join).toList();
    statuses.stream()
        .filter(status -> !status.members().isEmpty())
        .max(Comparator.comparingLong(PolledNode.Status::membersVersion))
        .ifPresent(newest -> members = newest.members());
    return new ClusterReport(statuses.stream().map(PolledNode.Status::report).toList());
  }

  private synchronized List<CompletableFuture<PolledNode.Status>> askAll() throws IOException {
    if (closed) {
      throw new IOException("the login has ended");
    }
    List<Topology.Member> current = members;
    for (Topology.Member known : List.copyOf(nodes.keySet())) {
      if (!current.contains(known)) {
        nodes.remove(known).close();
      }
    }
    return current.stream()
        .map(member -> nodes.computeIfAbsent(member, this::newNode).ask(threads, WAIT_MILLIS))
        .toList();
  }

  private PolledNode newNode(Topology.Member member) {
    return new PolledNode(
        member.nodeId(), new StatusProbe(login, member.host(), member.port(), TIMEOUT_MILLIS));
  }

  void markUsed(long nanoTime) {
    usedNanos = nanoTime;
  }

  boolean isIdle(long nanoTime) {
    return nanoTime - usedNanos > IDLE_NANOS;
  }

  @Override
  public synchronized void close() {
    closed = true;
    nodes.values().forEach(PolledNode::close);
  }
}
