package dev.lockstep.server.state;

import dev.lockstep.protocol.ClusterMember;
import java.util.List;

/**
 * Who belongs to the cluster, as the replicated state says.
 *
 * @param clusterId the cluster's id; empty before the first list
 * @param version log index of the entry that made the list; 0 before the first one
 */
public record MemberList(String clusterId, long version, List<ClusterMember> members) {
  public static final MemberList NONE = new MemberList("", 0, List.of());

  public MemberList {
    members = List.copyOf(members);
  }
}
