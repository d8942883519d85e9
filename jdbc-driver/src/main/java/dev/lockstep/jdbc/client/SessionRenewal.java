package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.link.Cluster;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.jdbc.link.NodeFinder;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionRequest;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Renews sessions at the leader, so that their named locks do not expire. Uses a separate socket,
 * because the JDBC connections that own the sessions may be busy. A failed renewal is retried at
 * the next renewal interval.
 */
final class SessionRenewal {
  /** The timeout per cluster, so that one slow cluster does not delay renewals at the others. */
  private static final long CLUSTER_NANOS = TimeUnit.SECONDS.toNanos(10);

  private SessionRenewal() {}

  static void renew(List<ClusterClient> clients) {
    Map<Cluster, List<ClusterClient>> byCluster = new LinkedHashMap<>();
    for (ClusterClient client : clients) {
      byCluster.computeIfAbsent(client.cluster(), cluster -> new ArrayList<>()).add(client);
    }
    byCluster.forEach(SessionRenewal::renew);
  }

  private static void renew(Cluster cluster, List<ClusterClient> clients) {
    long deadline = System.nanoTime() + CLUSTER_NANOS;
    List<ClusterClient> left = new ArrayList<>(clients);
    try {
      while (!left.isEmpty() && deadline - System.nanoTime() > 0) {
        Optional<Link> link = openLeader(cluster, left, deadline);
        if (link.isEmpty()) {
          return;
        }
        try (Link open = link.get()) {
          renewOn(open, left, deadline);
        } catch (IOException e) {
          DriverLog.fine("sessions are renewed at another node", e);
          cluster.notLeading(link.get().address());
        }
      }
    } catch (SQLException e) {
      DriverLog.fine("sessions could not be renewed; their locks may be lost", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Connects beside one of the clients, or else logs in as one of them. Their passwords may have
   * changed since they connected, so a refusal of one says nothing about the others.
   */
  private static Optional<Link> openLeader(
      Cluster cluster, List<ClusterClient> clients, long deadline)
      throws SQLException, InterruptedException {
    for (ClusterClient client : clients) {
      Optional<Link> link = client.openBesideLeader(deadline);
      if (link.isPresent()) {
        return link;
      }
    }
    SQLException refusal = null;
    for (ClusterClient client : clients) {
      try {
        return new NodeFinder(cluster, client.options()).openLeader(deadline, true, () -> false);
      } catch (SQLException e) {
        refusal = e;
      }
    }
    throw refusal;
  }

  /**
   * Renews the clients' sessions over the given node connection, removing each handled client from
   * {@code left}.
   */
  private static void renewOn(Link link, List<ClusterClient> left, long deadline)
      throws IOException {
    while (!left.isEmpty()) {
      ClusterClient client = left.get(0);
      SessionId session = client.lockSession();
      if (!session.isNone() && !client.isClosed()) {
        ServerMessage answer = link.call(new SessionRequest.RenewSession(session), 0, deadline);
        if (answer instanceof Failure failure) {
          if (failure.kind() != FailureKind.SESSION_UNKNOWN) {
            throw new IOException(failure.message());
          }
          DriverLog.fine("session %s has expired, and its locks are released", session);
          client.lockSessionLost(session);
        }
      }
      left.remove(0);
    }
  }
}
