package dev.lockstep.testkit;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminRequest.ChangeMember;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.node.NodeConfig.Member;
import dev.lockstep.server.node.admin.LeaderCall;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** A client that reads and changes a cluster's membership through a given set of nodes. */
final class MemberCalls {
  private static final int CHANGE_MILLIS = 15_000;
  private static final int ANSWER_MILLIS = 1_000;
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final List<InetSocketAddress> nodes;

  MemberCalls(Collection<Member> nodes) {
    this.nodes =
        nodes.stream()
            .map(member -> new InetSocketAddress(member.host(), member.clientPort()))
            .toList();
  }

  /**
   * Requests a membership change and returns once it is agreed. Retries while there is no leader.
   */
  void change(ChangeMember.Change change, Member member) throws IOException {
    ClusterMember meant =
        new ClusterMember(
            member.id(),
            member.host(),
            member.raftPort(),
            member.clientPort(),
            ClusterMember.Role.VOTER,
            "");
    ChangeMember request = new ChangeMember("", change, meant, false);
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CHANGE_MILLIS);
    while (true) {
      try {
        LeaderCall.ask(nodes, ServerMessage.Done.class, request, CHANGE_MILLIS);
        return;
      } catch (LeaderCall.NoLeaderException e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** Returns the leader's view of the membership, or empty if no leader responds. */
  Optional<AdminResponse.Members> known() {
    try {
      return Optional.of(
          LeaderCall.ask(
              nodes, AdminResponse.Members.class, new AdminRequest.GetMembers(), ANSWER_MILLIS));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Waits until the cluster has exactly these members and addresses, with no change pending. */
  void await(Duration timeout, Collection<Member> wanted) {
    Waiting.until(
        "members " + wanted,
        timeout,
        () ->
            known()
                .filter(AdminResponse.Members::settled)
                .filter(members -> places(members).equals(Set.copyOf(wanted))));
  }

  private static Set<Member> places(AdminResponse.Members members) {
    return members.members().stream()
        .map(m -> new Member(m.id(), m.host(), m.raftPort(), m.clientPort()))
        .collect(Collectors.toSet());
  }
}
