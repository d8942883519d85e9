package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The response to an {@link AdminRequest} that asks for information. */
public sealed interface AdminResponse extends ServerMessage {

  /** A node's status as name-value pairs, for operators and tests. */
  record StatusReport(Map<String, String> values) implements AdminResponse {
    public StatusReport {
      values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    @Override
    public MessageType type() {
      return MessageType.STATUS_REPORT;
    }

    @Override
    public void encode(WireWriter out) {
      Properties.encode(out, values);
    }

    static StatusReport decode(WireReader in) {
      return new StatusReport(Properties.decode(in));
    }
  }

  /**
   * The cluster's membership.
   *
   * @param cluster the cluster's name
   * @param clusterId the cluster's unique id
   * @param database the name of the cluster's database
   * @param version increases with each change of the member list
   * @param leader the leader's id, or empty if the responding node knows no leader
   * @param settled whether all agreed changes have taken effect; always false unless the leader
   *     responds
   * @param history the database's history
   */
  record Members(
      String cluster,
      String clusterId,
      String database,
      long version,
      String leader,
      boolean settled,
      List<ClusterMember> members,
      History history)
      implements AdminResponse {
    public Members {
      members = List.copyOf(members);
    }

    /** Creates the message of a database whose cluster id says all about its history. */
    public Members(
        String cluster,
        String clusterId,
        String database,
        long version,
        String leader,
        boolean settled,
        List<ClusterMember> members) {
      this(cluster, clusterId, database, version, leader, settled, members, History.of(clusterId));
    }

    @Override
    public MessageType type() {
      return MessageType.MEMBERS;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeString(cluster);
      out.writeString(clusterId);
      out.writeString(database);
      out.writeVarLong(version);
      out.writeString(leader);
      out.writeBoolean(settled);
      ClusterMember.encodeAll(out, members);
      if (!history.equals(History.of(clusterId))) {
        history.encode(out);
      }
    }

    static Members decode(WireReader in) {
      String cluster = in.readString(Limits.NAME_BYTES_MAX, "bytes of a cluster's name");
      String clusterId = in.readString(Limits.NAME_BYTES_MAX, "bytes of a cluster's id");
      return new Members(
          cluster,
          clusterId,
          in.readString(Limits.NAME_BYTES_MAX, "bytes of a database name"),
          in.readNonNegativeLong("version of the members"),
          in.readString(Limits.NAME_BYTES_MAX, "bytes of a node id"),
          in.readBoolean(),
          ClusterMember.decodeAll(in),
          in.remaining() > 0 ? History.decode(in) : History.of(clusterId));
    }
  }

  /** The node's client connections, ordered by connection number. */
  record Connections(List<OpenConnection> connections) implements AdminResponse {
    public Connections {
      connections = List.copyOf(connections);
    }

    @Override
    public MessageType type() {
      return MessageType.CONNECTIONS;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarInt(connections.size());
      connections.forEach(connection -> connection.encode(out));
    }

    static Connections decode(WireReader in) {
      int count = in.readCount(Limits.CONNECTIONS_MAX, "connections");
      List<OpenConnection> connections = new ArrayList<>(Math.min(count, 16));
      for (int i = 0; i < count; i++) {
        connections.add(OpenConnection.decode(in));
      }
      return new Connections(connections);
    }
  }
}
