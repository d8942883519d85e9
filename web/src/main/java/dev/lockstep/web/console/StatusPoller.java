package dev.lockstep.web.console;

import dev.lockstep.protocol.Topology;
import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.health.MemberStatus;
import dev.lockstep.server.health.StatusProbe;
import dev.lockstep.server.history.ClusterHistory;
import dev.lockstep.server.history.HistoryReport;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.DatabaseLocator;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.web.server.Account;
import dev.lockstep.web.server.HttpException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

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

  private final Account account;
  private final PeerLogin login;
  private final Executor threads;
  private final Map<Copy, PolledNode> nodes = new HashMap<>();
  private volatile List<Topology.Member> members = List.of();
  private volatile long usedNanos;
  private boolean closed;

  /** A node's copy of a database. The name is empty for the user's database. */
  private record Copy(String database, Topology.Member node) {}

  StatusPoller(Account account, Executor threads) {
    this.account = account;
    this.login = account.peerLogin();
    this.threads = threads;
  }

  /**
   * Returns the address of a responding node that has the database, and updates the member list
   * from that node.
   */
  InetSocketAddress reachableNode() throws IOException {
    List<String> failures = new ArrayList<>();
    for (InetSocketAddress node : account.nodes()) {
      try {
        DatabaseLocator.Located found =
            DatabaseLocator.locate(login, node, account.database(), TIMEOUT_MILLIS);
        members = found.welcome().topology().members();
        return found.node();
      } catch (IOException e) {
        failures.add(
            node.getHostString() + ":" + node.getPort() + ": " + StatusProbe.reason(node, e));
      }
    }
    throw new IOException("no node answers: " + String.join("; ", failures));
  }

  /** Asks about all databases that the user's database knows of. */
  ClusterReport report() throws IOException {
    List<MemberStatus> statuses = statuses();
    Set<Copy> asked = new HashSet<>();
    ClusterReport report =
        ClusterReport.collect(
            (database, node) -> {
              Copy copy = new Copy(database, node);
              asked.add(copy);
              return askFurther(copy);
            },
            statuses,
            members);
    closeIf(copy -> !copy.database().isEmpty() && !asked.contains(copy));
    return report;
  }

  /** Asks the members of the user's database. */
  List<MemberStatus> statuses() throws IOException {
    if (members.isEmpty()) {
      reachableNode();
    }
    List<PolledNode.Status> statuses = askAll().stream().map(CompletableFuture::join).toList();
    statuses.stream()
        .filter(status -> !status.members().isEmpty())
        .max(Comparator.comparingLong(PolledNode.Status::membersVersion))
        .ifPresent(newest -> members = newest.members());
    if (!account.isOfFirstDatabase()
        && statuses.stream().noneMatch(status -> status.report().answers())) {
      // The database may have moved away from all of them. The next report searches for it.
      members = List.of();
    }
    return statuses.stream().map(PolledNode.Status::report).toList();
  }

  /** Throws unless the nodes treat this user as an administrator. */
  void requireAdministrator() throws IOException, HttpException {
    detailedStatuses();
  }

  /** Returns the members that answer with the details that only administrators get. */
  private List<MemberStatus> detailedStatuses() throws IOException, HttpException {
    List<MemberStatus> answering = statuses().stream().filter(MemberStatus::answers).toList();
    if (answering.isEmpty()) {
      throw new IOException("no node answers");
    }
    if (!answering.stream().allMatch(MemberStatus::isDetailed)) {
      throw HttpException.ofSqlState(
          SqlState.INSUFFICIENT_PRIVILEGE.code(), "only an administrator may do this");
    }
    return answering;
  }

  /** Fetches the history from the node that has run longest. It is empty if no node records one. */
  HistoryReport history(long afterMillis) throws IOException, HttpException {
    Optional<MemberStatus> source =
        detailedStatuses().stream()
            .filter(member -> member.values().containsKey(ClusterHistory.SINCE_KEY))
            .max(Comparator.comparingLong(member -> member.number("uptime.seconds")));
    if (source.isEmpty()) {
      return new HistoryReport(System.currentTimeMillis(), List.of(), List.of());
    }
    try {
      return askHistory(source.get().id(), afterMillis).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw e;
    }
  }

  private synchronized CompletableFuture<HistoryReport> askHistory(String id, long afterMillis)
      throws IOException {
    requireOpen();
    for (Map.Entry<Copy, PolledNode> node : nodes.entrySet()) {
      if (node.getKey().database().isEmpty() && node.getKey().node().nodeId().equals(id)) {
        return node.getValue().askHistory(threads, afterMillis);
      }
    }
    throw new IOException(id + " is no longer a member");
  }

  private void requireOpen() throws IOException {
    if (closed) {
      throw new IOException("the login has ended");
    }
  }

  private synchronized List<CompletableFuture<PolledNode.Status>> askAll() throws IOException {
    requireOpen();
    List<Topology.Member> current = members;
    closeIf(copy -> !current.contains(copy.node()));
    return current.stream().map(member -> ask(new Copy("", member))).toList();
  }

  private synchronized CompletableFuture<MemberStatus> askFurther(Copy copy) {
    return closed
        ? CompletableFuture.completedFuture(
            new MemberStatus(copy.node().nodeId(), "", Map.of(), "the login has ended"))
        : ask(copy).thenApply(PolledNode.Status::report);
  }

  private CompletableFuture<PolledNode.Status> ask(Copy copy) {
    return nodes.computeIfAbsent(copy, this::newNode).ask(threads, WAIT_MILLIS);
  }

  private PolledNode newNode(Copy copy) {
    Topology.Member node = copy.node();
    PeerLogin caller = copy.database().isEmpty() ? login : login.in(copy.database());
    return new PolledNode(
        node.nodeId(), new StatusProbe(caller, node.host(), node.port(), TIMEOUT_MILLIS));
  }

  private synchronized void closeIf(Predicate<Copy> unused) {
    nodes.keySet().stream().filter(unused).toList().forEach(copy -> nodes.remove(copy).close());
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
