package dev.lockstep.protocol;

/** A request that inspects a node or changes the cluster, from an operator or another node. */
public sealed interface AdminRequest extends ClientMessage {

  /** Requests the node's status as name-value pairs. Answered by {@code StatusReport}. */
  record GetStatus() implements AdminRequest {
    @Override
    public MessageType type() {
      return MessageType.GET_STATUS;
    }

    @Override
    public void encode(WireWriter out) {}
  }

  /**
   * Requests the cluster's recent load and events. Answered by {@code StatusReport}.
   *
   * @param afterMillis the time of the last load sample received, or 0 for all samples
   */
  record GetHistory(long afterMillis) implements AdminRequest {
    @Override
    public MessageType type() {
      return MessageType.GET_HISTORY;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(afterMillis);
    }

    static GetHistory decode(WireReader in) {
      return new GetHistory(in.readNonNegativeLong("time of a sample"));
    }
  }

  /**
   * Requests the node's diagnostic files. Answered by a {@code StatusReport} that maps file names
   * to contents. A file above 64 KiB is split into parts: {@code name#1} and so on.
   */
  record Diagnose() implements AdminRequest {
    @Override
    public MessageType type() {
      return MessageType.DIAGNOSE;
    }

    @Override
    public void encode(WireWriter out) {}
  }

  /**
   * Requests the next page of the node's client connections. Answered by {@code Connections}, which
   * is empty after the last page.
   *
   * @param after the number of the last connection received, or 0 for the first page
   */
  record GetConnections(long after) implements AdminRequest {
    @Override
    public MessageType type() {
      return MessageType.GET_CONNECTIONS;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(after);
    }

    static GetConnections decode(WireReader in) {
      return new GetConnections(in.readNonNegativeLong("number of a connection"));
    }
  }

  /**
   * Cancels the running request of a connection, or closes the connection. Sent between nodes on
   * behalf of an operator. Answered by {@code Done}, or by 02000 if the connection does not exist.
   *
   * @param connection the connection's number, from its {@code Welcome}
   * @param whole whether to close the connection too
   */
  record EndConnection(long connection, boolean whole) implements AdminRequest {
    @Override
    public MessageType type() {
      return MessageType.END_CONNECTION;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeLong(connection);
      out.writeBoolean(whole);
    }

    static EndConnection decode(WireReader in) {
      return new EndConnection(in.readLong(), in.readBoolean());
    }
  }

  /**
   * Requests the cluster's members. The connection need not name a database. Answered by {@code
   * Members}.
   */
  record GetMembers() implements AdminRequest {
    @Override
    public MessageType type() {
      return MessageType.GET_MEMBERS;
    }

    @Override
    public void encode(WireWriter out) {}
  }

  /**
   * Changes one member of the cluster. Must go to the leader; the connection need not name a
   * database. Answered by {@code Done} once the change is agreed, before it takes effect. {@link
   * GetMembers} reports the progress.
   *
   * @param clusterId the id of the expected cluster, or empty to accept any
   * @param member the member to change, with its new address if there is one
   * @param force whether to proceed even if other members do not respond. With {@code REPLACE},
   *     whether the member's own running process asks, which keeps its other databases
   */
  record ChangeMember(String clusterId, Change change, ClusterMember member, boolean force)
      implements AdminRequest {
    /** The kind of change. The ordinals are the wire codes and must never change. */
    public enum Change {
      /** Adds the member as a voter or learner, according to its role. */
      ADD,
      /** Removes the member. */
      REMOVE,
      /** Promotes a non-voting member (a learner) to a voting member. */
      PROMOTE,
      /** Changes the member's address. */
      MOVE,
      /** Transfers leadership to the member, or to any other member if the id is empty. */
      LEAD,
      /**
       * Removes the member with this incarnation, whose node has lost its disk and will join again.
       * Its databases are not moved away.
       */
      REPLACE,
      /**
       * Tells a node that the member's cluster may have it as a member too. The node asks that
       * member, and stops serving if so.
       */
      CLAIM;

      private static final Change[] VALUES = values();
    }

    @Override
    public MessageType type() {
      return MessageType.CHANGE_MEMBER;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeString(clusterId);
      out.writeByte(change.ordinal());
      member.encode(out);
      out.writeBoolean(force);
    }

    static ChangeMember decode(WireReader in) {
      String clusterId = in.readString(Limits.NAME_BYTES_MAX, "bytes of a cluster's id");
      int code = in.readByte();
      if (code >= Change.VALUES.length) {
        throw new ProtocolException("unknown change of a member: " + code);
      }
      return new ChangeMember(
          clusterId, Change.VALUES[code], ClusterMember.decode(in), in.readBoolean());
    }
  }

  /**
   * Resets the database's clock to the nodes' current time. Use it when a node with a fast system
   * clock has pushed the database's clock into the future. The request must go to the leader; the
   * connection need not name a database. Answered by {@code Done}.
   */
  record ResetClock() implements AdminRequest {
    @Override
    public MessageType type() {
      return MessageType.RESET_CLOCK;
    }

    @Override
    public void encode(WireWriter out) {}
  }
}
