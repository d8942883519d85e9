package dev.lockstep.server.write;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.request.NodeStatuses;
import dev.lockstep.server.request.PeerStatus;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Checks how far the other nodes have applied the log. */
final class Followers {
  private final Supplier<List<ClusterMember>> members;
  private final NodeStatuses others;

  /**
   * @param members supplies the current members of the cluster
   */
  Followers(Supplier<List<ClusterMember>> members, NodeStatuses others) {
    this.members = members;
    this.others = others;
  }

  /**
   * Whether a majority of the voting members has applied the log up to {@code index}. This node is
   * assumed to have done so. Blocks for up to one second to ask the other nodes.
   */
  boolean haveApplied(long index) {
    Map<String, PeerStatus> statuses = others.ask();
    int voters = 0;
    int applied = 1;
    for (ClusterMember member : members.get()) {
      if (member.role() != ClusterMember.Role.VOTER) {
        continue;
      }
      voters++;
      PeerStatus status = statuses.get(member.id());
      if (status != null && status.appliedIndex() >= index) {
        applied++;
      }
    }
    return 2 * applied > voters;
  }
}
