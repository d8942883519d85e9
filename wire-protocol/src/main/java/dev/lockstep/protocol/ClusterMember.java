package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * A node of the cluster, with its addresses and its role.
 *
 * @param host the name or address at which nodes and clients reach the node
 * @param raftPort the port for other nodes
 * @param clientPort the port for clients
 * @param incarnation the random id of the node's data directory, or empty if unknown. A changed id
 *     reveals that the node has lost its data
 */
public record ClusterMember(
    String id, String host, int raftPort, int clientPort, Role role, String incarnation) {

  /** A member's role. The ordinals are the wire codes and must never change. */
  public enum Role {
    /** A member that votes, or will vote once it has caught up. */
    VOTER,
    /** A member that replicates the data but does not vote. */
    LEARNER,
    /** A member that is being removed. */
    LEAVING;

    private static final Role[] VALUES = values();
  }

  public ClusterMember withRole(Role newRole) {
    return new ClusterMember(id, host, raftPort, clientPort, newRole, incarnation);
  }

  /**
   * Returns a copy with a new incarnation. An incarnation is the random id of the member's data
   * directory.
   */
  public ClusterMember born(String newIncarnation) {
    return new ClusterMember(id, host, raftPort, clientPort, role, newIncarnation);
  }

  /** Returns a copy with the given address. */
  public ClusterMember at(String newHost, int newRaftPort, int newClientPort) {
    return new ClusterMember(id, newHost, newRaftPort, newClientPort, role, incarnation);
  }

  void encode(WireWriter out) {
    out.writeString(id);
    out.writeString(host);
    out.writeVarInt(raftPort);
    out.writeVarInt(clientPort);
    out.writeByte(role.ordinal());
    out.writeString(incarnation);
  }

  /** Writes a length-prefixed list of members. */
  public static void encodeAll(WireWriter out, List<ClusterMember> members) {
    out.writeVarInt(members.size());
    members.forEach(member -> member.encode(out));
  }

  static ClusterMember decode(WireReader in) {
    String id = in.readString(Limits.NAME_BYTES_MAX, "bytes of a node id");
    String host = in.readString(Limits.NAME_BYTES_MAX, "bytes of a host name");
    int raftPort = in.readNonNegativeInt(65_535, "port");
    int clientPort = in.readNonNegativeInt(65_535, "port");
    int role = in.readByte();
    if (role >= Role.VALUES.length) {
      throw new ProtocolException("unknown role of a member: " + role);
    }
    String incarnation = in.readString(Limits.NAME_BYTES_MAX, "bytes of an incarnation");
    return new ClusterMember(id, host, raftPort, clientPort, Role.VALUES[role], incarnation);
  }

  /** Reads what {@link #encodeAll} writes. */
  public static List<ClusterMember> decodeAll(WireReader in) {
    int count = in.readCount(Limits.MEMBERS_MAX, "members");
    List<ClusterMember> members = new ArrayList<>(Math.min(count, 16));
    for (int i = 0; i < count; i++) {
      members.add(decode(in));
    }
    return members;
  }
}
