package dev.lockstep.server.command;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import java.util.List;

/**
 * A log command that replaces the cluster's whole member list, with each member's id, address and
 * role. To keep one change from overwriting another, the leader makes only one change at a time: it
 * reads the last applied list and proposes the new list within the same Raft term.
 *
 * @param clusterId the cluster id, which changes when a single surviving node recovers from quorum
 *     loss
 */
public record SetMembers(String database, String clusterId, List<ClusterMember> members)
    implements Command {
  public SetMembers {
    members = List.copyOf(members);
  }

  @Override
  public CommandType type() {
    return CommandType.SET_MEMBERS;
  }

  @Override
  public long clockMillis() {
    return 0;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeString(clusterId);
    ClusterMember.encodeAll(out, members);
  }

  static SetMembers decode(String database, WireReader in) {
    return new SetMembers(
        database,
        in.readString(Limits.NAME_BYTES_MAX, "bytes of a cluster's id"),
        ClusterMember.decodeAll(in));
  }
}
