package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A database's members and leader, as known to the sending node.
 *
 * @param term the Raft term of the leader information; the later term wins when topologies disagree
 *     on the leader
 * @param leader the leader's node id, or empty if unknown
 * @param version the version of the member list; the greater version wins when topologies disagree
 *     on the members
 */
public record Topology(long term, String leader, long version, List<Member> members) {
  public static final Topology UNKNOWN = new Topology(0, "", List.of());

  /** Creates a topology whose member list has never changed (version 0). */
  public Topology(long term, String leader, List<Member> members) {
    this(term, leader, 0, members);
  }

  public Topology {
    members = List.copyOf(members);
  }

  /** A node's id and the address at which clients connect to the node. */
  public record Member(String nodeId, String host, int port) {
    void encode(WireWriter out) {
      out.writeString(nodeId);
      out.writeString(host);
      out.writeVarInt(port);
    }

    static Member decode(WireReader in) {
      String nodeId = in.readString(Limits.NAME_BYTES_MAX, "bytes of a node id");
      String host = in.readString(Limits.NAME_BYTES_MAX, "bytes of a host name");
      return new Member(nodeId, host, in.readNonNegativeInt(65_535, "port"));
    }
  }

  public Optional<Member> leadingMember() {
    return members.stream().filter(member -> member.nodeId().equals(leader)).findFirst();
  }

  void encode(WireWriter out) {
    out.writeVarLong(term);
    out.writeString(leader);
    out.writeVarLong(version);
    out.writeVarInt(members.size());
    members.forEach(member -> member.encode(out));
  }

  static Topology decode(WireReader in) {
    long term = in.readNonNegativeLong("term");
    String leader = in.readString(Limits.NAME_BYTES_MAX, "bytes of a node id");
    long version = in.readNonNegativeLong("version of the members");
    int count = in.readCount(Limits.MEMBERS_MAX, "members");
    List<Member> members = new ArrayList<>(Math.min(count, 16));
    for (int i = 0; i < count; i++) {
      members.add(Member.decode(in));
    }
    return new Topology(term, leader, version, members);
  }
}
