package dev.lockstep.testkit.support;

import dev.lockstep.protocol.AdminRequest.GetMembers;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.server.node.admin.LeaderCall;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;

/** The leader logs the members' incarnations soon after the start, beside a test's own entries. */
public final class Incarnations {
  private Incarnations() {}

  /** Whether the log has those of all members. The node {@code n1} must be running. */
  public static boolean areLogged(LocalCluster cluster) {
    URI url = URI.create(cluster.jdbcUrl("n1").substring("jdbc:".length()));
    List<InetSocketAddress> node = List.of(new InetSocketAddress(url.getHost(), url.getPort()));
    try {
      return LeaderCall.ask(node, AdminResponse.Members.class, new GetMembers(), 1_000)
          .members()
          .stream()
          .noneMatch(member -> member.incarnation().isEmpty());
    } catch (IOException noLeaderYet) {
      return false;
    }
  }
}
