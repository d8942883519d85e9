package dev.lockstep.server.request;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.Topology;
import java.util.List;

/** Who belongs to the cluster, as this node knows it; changes while the node runs. */
public interface Membership {
  /** Grows with each change of the list. */
  long version();

  /** The nodes with their addresses for clients. */
  List<Topology.Member> members();

  /** Returns the full member list, with the cluster's identity and leader. */
  ServerMessage.Members describe();

  /**
   * Changes a member, if this node leads. Blocks until the change is agreed on, or refused.
   *
   * @throws MemberChangeException if it is not made, or nobody knows
   */
  void change(ClientMessage.ChangeMember change) throws MemberChangeException;
}
