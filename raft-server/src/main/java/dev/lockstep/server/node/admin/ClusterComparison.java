package dev.lockstep.server.node.admin;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StateRequest;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.node.PeerLogin;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Compares the databases of all reachable nodes as of the same log index. The comparison blocks the
 * calling thread.
 */
public final class ClusterComparison {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final PeerLogin login;
  private final String database;
  private final int timeoutMillis;

  /**
   * The outcome of a comparison.
   *
   * @param text a human-readable summary, which shows the first differing row if there is one
   * @param missing the error for each node that could not be reached, by node id
   */
  public record Result(boolean same, String text, Map<String, String> missing) {}

  /**
   * Prepares a comparison of the given database.
   *
   * @param timeoutMillis the timeout for each response from a node
   */
  public ClusterComparison(PeerLogin login, String database, int timeoutMillis) {
    this.login = login;
    this.database = database;
    this.timeoutMillis = timeoutMillis;
  }

  /**
   * Fetches the member list from the given node, and compares the members' databases.
   *
   * @throws IOException if no leader is elected within the timeout, or too few nodes answer
   */
  public Result run(InetSocketAddress first) throws IOException {
    return LeaderWait.repeat(TimeUnit.MILLISECONDS.toNanos(timeoutMillis), () -> compare(first));
  }

  private Result compare(InetSocketAddress first) throws IOException {
    AdminClient.Opened opened = open(first.getHostString(), first.getPort());
    opened.client().close();
    Topology topology = opened.welcome().topology();
    Map<String, AdminClient> nodes = new TreeMap<>();
    Map<String, String> missing = new TreeMap<>();
    try {
      for (Topology.Member member : topology.members()) {
        try {
          nodes.put(member.nodeId(), openServing(member));
        } catch (IOException e) {
          missing.put(member.nodeId(), e.getMessage());
        }
      }
      if (nodes.size() < 2 && !missing.isEmpty()) {
        throw new IOException("too few nodes answer: " + String.join("; ", missing.values()));
      }
      AdminClient leader = nodes.get(topology.leader());
      if (leader == null) {
        throw new LeaderCall.NoLeaderException("there is no leader at the moment");
      }
      long index = pinContent(leader);
      ContentVerification.Outcome outcome = new ContentVerification(nodes, index).run();
      return new Result(outcome.same(), outcome.text(), missing);
    } finally {
      nodes.values().forEach(ClusterComparison::close);
    }
  }

  /**
   * Makes all nodes keep their content at one log index, and returns it. That takes a log entry, so
   * this method retries until the timeout while the leader is busy, as with a long write.
   */
  private long pinContent(AdminClient leader) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    while (true) {
      try {
        return leader.ask(ServerMessage.Done.class, new StateRequest.FixState()).appliedIndex();
      } catch (AdminClient.RefusedException e) {
        if (e.failure().kind() != FailureKind.BUSY
            || System.nanoTime() - deadline >= 0
            || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }

  private AdminClient openServing(Topology.Member member) throws IOException {
    AdminClient client = open(member.host(), member.port()).client();
    try {
      String fault = client.status().getOrDefault("fault", "");
      if (!fault.isEmpty()) {
        throw new IOException("it is out of service: " + fault);
      }
      return client;
    } catch (IOException | RuntimeException e) {
      close(client);
      throw e;
    }
  }

  private AdminClient.Opened open(String host, int port) throws IOException {
    try {
      return AdminClient.open(login, host, port, database, timeoutMillis);
    } catch (AdminClient.RefusedException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException(host + ":" + port + ": " + e.getMessage(), e);
    }
  }

  private static void close(AdminClient client) {
    try {
      client.close();
    } catch (IOException e) {
      // Ignore the error: the socket is released even if closing fails.
    }
  }
}
