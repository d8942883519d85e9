package dev.lockstep.server.state;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.History;
import java.util.List;
import java.util.Optional;

/**
 * The cluster's members, as recorded in the replicated state.
 *
 * @param clusterId the cluster's id; empty until a list is stored
 * @param version the index of the log entry that stored the list; 0 until a list is stored
 * @param history the history that the log has recorded for this cluster id, if any
 */
public record MemberList(
    String clusterId, long version, List<ClusterMember> members, Optional<History> history) {
  public static final MemberList NONE = new MemberList("", 0, List.of());

  public MemberList {
    members = List.copyOf(members);
  }

  public MemberList(String clusterId, long version, List<ClusterMember> members) {
    this(clusterId, version, members, Optional.empty());
  }
}
