package dev.lockstep.server.node.membership;

import com.google.common.base.Throwables;
import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.NodeConfig.Origin;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.NodeStartException.Reason;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.node.admin.AdminClient;
import dev.lockstep.server.node.admin.LeaderCall;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.node.directory.Identity;
import dev.lockstep.server.node.directory.MembersFile;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.state.MemberList;
import dev.lockstep.server.state.NewerFormatException;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives a node's configuration from its data directory or from the cluster it joins. */
public final class KnownCluster {
  private static final Logger LOG = LoggerFactory.getLogger(KnownCluster.class);
  private static final int ANSWER_MILLIS = 5_000;

  /** How long to wait for the cluster, whose nodes may still be starting. */
  private static final long JOIN_MILLIS = 30_000;

  private static final long PAUSE_MILLIS = 250;

  private KnownCluster() {}

  /**
   * Fetches a joining node's configuration from any member, retrying for up to 30 seconds.
   *
   * @param login the new node's credentials
   * @param nodes the client addresses of any members; all IP addresses of each host name may be
   *     tried
   * @param self the new node's id and advertised address
   * @param learner whether the node joins without a vote
   * @param waits whether the node waits for an operator to add it
   * @throws NodeStartException if no member responds, or the cluster already has such a member
   */
  public static NodeConfig join(
      PeerLogin login,
      List<InetSocketAddress> nodes,
      Member self,
      Path dataDirectory,
      boolean learner,
      boolean waits)
      throws NodeStartException {
    return joining(ask(login, nodes), nodes, self, dataDirectory, learner, waits);
  }

  static NodeStartException memberAlready(String cluster, ClusterMember member) {
    return new NodeStartException(
        Reason.FAILED,
        "cluster %s has a member %s at %s already; if its data is lost, remove it first: lockstep member remove %s"
            .formatted(cluster, member.id(), MemberPlan.address(member), member.id()));
  }

  /** Returns the configuration with which a node joins the known members. */
  static NodeConfig joining(
      AdminResponse.Members known,
      List<InetSocketAddress> nodes,
      Member self,
      Path dataDirectory,
      boolean learner,
      boolean waits)
      throws NodeStartException {
    List<Member> members = new ArrayList<>();
    for (ClusterMember member : known.members()) {
      if (member.id().equals(self.id())) {
        throw memberAlready(known.cluster(), member);
      }
      if (member.role() != Role.LEAVING) {
        members.add(new Member(member.id(), member.host(), member.raftPort(), member.clientPort()));
      }
    }
    members.add(self);
    try {
      return new NodeConfig(known.cluster(), self.id(), members, dataDirectory)
          .withDatabase(known.database())
          .withOrigin(new Origin(known.clusterId(), true, learner, waits, nodes));
    } catch (IllegalArgumentException e) {
      throw new NodeStartException(
          Reason.FAILED, self.id() + " cannot join " + known.cluster() + ": " + e.getMessage(), e);
    }
  }

  private static AdminResponse.Members ask(PeerLogin login, List<InetSocketAddress> nodes)
      throws NodeStartException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(JOIN_MILLIS);
    boolean told = false;
    while (true) {
      List<String> failures = new ArrayList<>();
      AdminResponse.Members known = ask(login, nodes, ANSWER_MILLIS, failures);
      if (known != null) {
        return known;
      }
      String why = "no member of a cluster answers: " + String.join("; ", failures);
      if (System.nanoTime() - deadline >= 0) {
        throw new NodeStartException(Reason.FAILED, why);
      }
      if (!told) {
        LOG.info("{}; trying again for {} s", why, TimeUnit.MILLISECONDS.toSeconds(JOIN_MILLIS));
        told = true;
      }
      try {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new NodeStartException(Reason.FAILED, why, e);
      }
    }
  }

  /**
   * Asks each node once for the member list.
   *
   * @param failures collects the error messages
   * @return null if no node can answer yet
   * @throws NodeStartException if a node refuses the request
   */
  static AdminResponse.Members ask(
      PeerLogin login, List<InetSocketAddress> nodes, int timeoutMillis, List<String> failures)
      throws NodeStartException {
    List<SSLHandshakeException> distrust = new ArrayList<>();
    try {
      for (InetSocketAddress node : LeaderCall.resolved(nodes)) {
        try (AdminClient client = AdminClient.open(login, node, "", timeoutMillis).client()) {
          AdminResponse.Members known =
              client.ask(AdminResponse.Members.class, new AdminRequest.GetMembers());
          if (known.version() > 0) {
            checkFormat(
                known.cluster(),
                PeerStatus.parse(
                    client
                        .ask(AdminResponse.StatusReport.class, new AdminRequest.GetStatus())
                        .values()));
            return known;
          }
          failures.add(node + " is still creating its cluster");
        } catch (AdminClient.RefusedException e) {
          if (e.failure().kind() == FailureKind.STATEMENT) {
            throw new NodeStartException(Reason.FAILED, "cannot join: " + e.getMessage(), e);
          }
          failures.add(e.getMessage());
        } catch (SSLHandshakeException e) {
          // A node that stops during the handshake says nothing about the certificates.
          Throwable cause = Throwables.getRootCause(e);
          if (!(cause instanceof EOFException || cause instanceof SocketException)) {
            distrust.add(e);
          }
          failures.add(node.getHostString() + ":" + node.getPort() + ": " + e.getMessage());
        } catch (IOException e) {
          failures.add(node + ": " + e.getMessage());
        }
      }
    } catch (IOException e) {
      failures.add(e.getMessage());
    }
    if (!distrust.isEmpty() && distrust.size() == failures.size()) {
      // Retrying cannot fix a certificate error.
      throw new NodeStartException(
          Reason.FAILED, "cannot join: " + String.join("; ", failures), distrust.get(0));
    }
    return null;
  }

  private static void checkFormat(String cluster, PeerStatus status) throws NodeStartException {
    try {
      NewerFormatException.check(
          "cluster " + cluster + ", of Lockstep " + status.version() + ",",
          status.agreedFormat(),
          Command.FORMAT_VERSION);
    } catch (NewerFormatException e) {
      throw new NodeStartException(Reason.NEWER_FORMAT, "cannot join: " + e.getMessage(), e);
    }
  }

  /** Whether a data directory has a cluster, and the process that wrote it has finished. */
  public static boolean isStored(Path dataDirectory) {
    try {
      return stored(dataDirectory) != null && !DataDirectory.isInUse(dataDirectory);
    } catch (NodeStartException | IOException e) {
      // Opening the directory reports the problem.
      return true;
    }
  }

  /**
   * Reads a node's configuration from its data directory.
   *
   * @return null if no node has initialized the directory yet
   * @throws NodeStartException if the directory cannot be read
   */
  public static NodeConfig stored(Path dataDirectory) throws NodeStartException {
    Identity identity = DataDirectory.identityIn(dataDirectory);
    String database = identity == null ? null : DataDirectory.databaseIn(dataDirectory);
    if (database == null) {
      return null;
    }
    try {
      MembersFile.Content known =
          new MembersFile(DataDirectory.membersOf(dataDirectory, database)).read();
      if (known == null) {
        return null;
      }
      MemberList list = known.list();
      if (list.members().stream().noneMatch(member -> member.id().equals(identity.node()))) {
        throw new NodeStartException(Reason.REMOVED, Advice.removed(identity));
      }
      return new NodeConfig(
              identity.cluster(),
              identity.node(),
              list.members().stream()
                  .map(m -> new Member(m.id(), m.host(), m.raftPort(), m.clientPort()))
                  .toList(),
              dataDirectory)
          .withDatabase(database)
          .withOrigin(new Origin(identity.clusterId(), identity.joined(), false, false, List.of()));
    } catch (IOException e) {
      throw new NodeStartException(Reason.FAILED, e.getMessage(), e);
    }
  }
}
