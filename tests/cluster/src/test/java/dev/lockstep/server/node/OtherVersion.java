package dev.lockstep.server.node;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.node.membership.FormatPlan;
import java.util.Collection;
import java.util.Map;

/** Plays another version of the product, for tests of upgrades. */
public final class OtherVersion {
  private OtherVersion() {}

  /**
   * What a leader has the cluster agree on.
   *
   * @param newest the format that the leader reads
   * @param reads the format that each member reads that answers
   */
  public static int nextFormat(
      int agreed, int newest, Collection<String> members, Map<String, Integer> reads) {
    return FormatPlan.of(
            agreed,
            newest,
            members.stream()
                .map(id -> new ClusterMember(id, "", 0, 0, ClusterMember.Role.VOTER, ""))
                .toList(),
            reads)
        .format();
  }
}
