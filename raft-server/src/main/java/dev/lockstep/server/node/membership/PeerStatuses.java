package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.OpenConnection;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.request.NodeStatuses;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.thread.DaemonThreads;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the status and the client connections of the other nodes through their client ports. The
 * nodes are queried in parallel, each on a thread {@code lockstep-ask-<node>} that lives for at
 * most a few timeouts. Thread-safe.
 */
public final class PeerStatuses implements NodeStatuses {
  private static final Logger LOG = LoggerFactory.getLogger(PeerStatuses.class);
  private static final int ANSWER_MILLIS = 1_000;

  private final Members members;
  private final NodeConfig config;
  private final SilentNodes silent;
  private final int timeoutMillis;
  private volatile Map<String, PeerStatus> latest = Map.of();

  public PeerStatuses(Members members, NodeConfig config) {
    this(members, config, new SilentNodes());
  }

  /** Lets an additional database skip a node that another database is already waiting for. */
  public PeerStatuses(Members members, NodeConfig config, SilentNodes silent) {
    this(members, config, silent, ANSWER_MILLIS);
  }

  private PeerStatuses(Members members, NodeConfig config, SilentNodes silent, int timeoutMillis) {
    this.silent = silent;
    this.members = members;
    this.config = config;
    this.timeoutMillis = timeoutMillis;
  }

  /** For callers that can wait longer than the usual second for a busy node. */
  public PeerStatuses withTimeout(int millis) {
    return new PeerStatuses(members, config, silent, millis);
  }

  /** Sends a request to one node and returns the result. */
  private interface Question<T> {
    T ask(AdminClient client) throws IOException;
  }

  @Override
  public Map<String, PeerStatus> ask() {
    Map<String, PeerStatus> statuses = askAll(PeerStatuses::status);
    latest = Map.copyOf(statuses);
    return statuses;
  }

  @Override
  public Map<String, PeerStatus> latest() {
    return latest;
  }

  @Override
  public Map<String, List<OpenConnection>> connections() {
    return askAll(PeerStatuses::connections);
  }

  private <T> Map<String, T> askAll(Question<T> question) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    List<Member> others = members.others();
    PeerLogin login = config.login();
    List<CompletableFuture<T>> answers = new ArrayList<>(others.size());
    for (Member member : others) {
      CompletableFuture<T> answer = new CompletableFuture<>();
      answers.add(answer);
      if (login.databaseId().isEmpty() || silent.mayAsk(member.id(), System.nanoTime())) {
        DaemonThreads.create(
                "lockstep-ask-" + member.id(),
                () -> answer.complete(answerOf(member, login, question)))
            .start();
      } else {
        answer.complete(null);
      }
    }
    Map<String, T> all = new LinkedHashMap<>();
    for (int i = 0; i < others.size(); i++) {
      T answer = await(answers.get(i), deadline);
      if (answer != null) {
        all.put(others.get(i).id(), answer);
      }
    }
    return all;
  }

  @Override
  public boolean end(String node, long connection, boolean whole) {
    for (Member member : members.others()) {
      if (!member.id().equals(node)) {
        continue;
      }
      try (AdminClient client =
          AdminClient.open(config.login(), member.host(), member.clientPort(), "", timeoutMillis)
              .client()) {
        client.ask(ServerMessage.Done.class, new AdminRequest.EndConnection(connection, whole));
        return true;
      } catch (IOException e) {
        LOG.info("{} has not ended connection {}: {}", node, connection, e.getMessage());
      }
    }
    return false;
  }

  private static <T> T await(CompletableFuture<T> answer, long deadline) {
    try {
      return answer.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    } catch (ExecutionException | TimeoutException e) {
      return null;
    }
  }

  /** Fetches a node's status; empty if it does not respond. */
  static Optional<PeerStatus> ask(PeerLogin login, String id, String host, int clientPort) {
    try (AdminClient client =
        AdminClient.open(login, host, clientPort, "", ANSWER_MILLIS).client()) {
      return Optional.of(status(client));
    } catch (IOException | RuntimeException e) {
      LOG.debug("{} does not say how it is", id, e);
      return Optional.empty();
    }
  }

  /** Returns null if the member does not answer. */
  private <T> T answerOf(Member member, PeerLogin login, Question<T> question) {
    boolean connected = false;
    try (AdminClient client =
        AdminClient.open(login, member.host(), member.clientPort(), "", timeoutMillis).client()) {
      connected = true;
      silent.tried(member.id(), false, System.nanoTime());
      return question.ask(client);
    } catch (IOException | RuntimeException e) {
      // A late answer on an open connection concerns only this database.
      silent.tried(
          member.id(), !connected && e instanceof SocketTimeoutException, System.nanoTime());
      LOG.debug("{} does not say how it is", member.id(), e);
      return null;
    }
  }

  private static PeerStatus status(AdminClient client) throws IOException {
    return PeerStatus.parse(
        client.ask(AdminResponse.StatusReport.class, new AdminRequest.GetStatus()).values());
  }

  private static List<OpenConnection> connections(AdminClient client) throws IOException {
    List<OpenConnection> all = new ArrayList<>();
    List<OpenConnection> part;
    long last = 0;
    do {
      part =
          client
              .ask(AdminResponse.Connections.class, new AdminRequest.GetConnections(last))
              .connections();
      all.addAll(part);
      last = part.isEmpty() ? last : part.get(part.size() - 1).number();
    } while (!part.isEmpty());
    return all;
  }
}
