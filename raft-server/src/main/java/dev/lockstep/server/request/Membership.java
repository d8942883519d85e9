package dev.lockstep.server.request;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.Topology;
import java.util.List;

/** This node's view of the cluster's members, which can change at run time. */
public interface Membership {
  /** Returns a number that increases with each change of the member list. */
  long version();

  /** The nodes with their addresses for clients. */
  List<Topology.Member> members();

  /** Returns the full member list, with the cluster's identity and leader. */
  ServerMessage.Members describe();

  /**
   * Whether this node has yet to restart the change feeds after a recovery from quorum loss. Until
   * then, the node does not serve the database.
   */
  boolean awaitsFeedRestart();

  /**
   * Performs a membership change, if this node is the leader. Blocks until the change is committed
   * or rejected.
   *
   * @throws MemberChangeException if the change fails or its outcome is unknown
   */
  void change(ClientMessage.ChangeMember change) throws MemberChangeException;
}
