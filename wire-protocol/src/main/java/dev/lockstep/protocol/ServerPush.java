package dev.lockstep.protocol;

/** A message that a node sends without a request, with the request id {@link Frame#UNASKED}. */
public sealed interface ServerPush extends ServerMessage {

  /** Sent to every connection when the leader or the members change. */
  record TopologyChanged(Topology topology) implements ServerPush {
    @Override
    public MessageType type() {
      return MessageType.TOPOLOGY;
    }

    @Override
    public void encode(WireWriter out) {
      topology.encode(out);
    }

    static TopologyChanged decode(WireReader in) {
      return new TopologyChanged(Topology.decode(in));
    }
  }

  /**
   * Tells a client how far its local replica (a client-side copy of some tables) must catch up. The
   * node sends this message just before a response, whenever one of the two indexes has changed. A
   * replica that has reached {@code changeIndex} is as current as that response. Either index may
   * be higher than the true value, but never lower.
   *
   * @param changeIndex the Raft log index of the feed's last change; at least {@code
   *     definitionIndex}
   * @param definitionIndex the Raft log index of the last change of the schema, the privileges or
   *     the SQL mode
   */
  record FeedMoved(long changeIndex, long definitionIndex) implements ServerPush {
    /**
     * The name of the {@code Hello} property that subscribes a client to these messages. Its value
     * is the name of the change feed.
     */
    public static final String PROPERTY = "replicaFeed";

    @Override
    public MessageType type() {
      return MessageType.FEED_MOVED;
    }

    @Override
    public void encode(WireWriter out) {
      out.writeVarLong(changeIndex);
      out.writeVarLong(definitionIndex);
    }

    static FeedMoved decode(WireReader in) {
      return new FeedMoved(
          in.readNonNegativeLong("log index"), in.readNonNegativeLong("log index"));
    }
  }
}
