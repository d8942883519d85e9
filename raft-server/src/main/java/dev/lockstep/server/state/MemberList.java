package dev.lockstep.server.state;

import dev.lockstep.protocol.ClusterMember;
import java.util.List;

/**
 * The cluster's members, as recorded in the replicated state.
 *
 * @param clusterId the cluster's id; empty until a list is stored
 * @param version the index of the log entry that stored the list; 0 until a list is stored
 */
public record MemberList(String clusterId, long version, List<ClusterMember> members) {
  public static final MemberList NONE = new MemberList("", 0, List.of());

  public MemberList {
    members = List.copyOf(members);
  }
}
