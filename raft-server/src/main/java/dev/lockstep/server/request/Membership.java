package dev.lockstep.server.request;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.History;
import dev.lockstep.protocol.Topology;
import java.util.List;

/** This node's view of the cluster's members, which can change at run time. */
public interface Membership {
  /** Returns a number that increases with each change of the member list. */
  long version();

  /** Returns the database's history, as far as this node knows it. */
  History history();

  /** The nodes with their addresses for clients. */
  List<Topology.Member> members();

  /** Returns the full member list, with the cluster's identity and leader. */
  AdminResponse.Members describe();

  /**
   * Whether the change feeds still have to be restarted because the cluster was recovered after
   * losing a majority of its nodes. This node serves no database requests until it has restarted
   * them.
   */
  boolean awaitsFeedRestart();

  /** Describes the members that hold the format back. Empty unless this node leads. */
  String formatWaitsFor();

  /**
   * Performs a membership change, if this node is the leader. Blocks until the change is committed
   * or rejected.
   *
   * @throws MemberChangeException if the change fails or its outcome is unknown
   */
  void change(AdminRequest.ChangeMember change) throws MemberChangeException;
}
