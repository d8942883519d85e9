package dev.lockstep.server.request;

import dev.lockstep.protocol.OpenConnection;
import java.util.List;
import java.util.Map;

/** Asks the other nodes of the cluster what they say of themselves. */
public interface NodeStatuses {
  /**
   * The values of their status by their ids, without those that do not answer in time. Blocks for 1
   * s at most.
   */
  Map<String, PeerStatus> ask();

  /**
   * Their clients, by the nodes' ids, without those that do not answer in time. Blocks for 1 s at
   * most.
   */
  Map<String, List<OpenConnection>> connections();

  /**
   * Has another node stop what a connection of it is running, or end it. Blocks for 1 s at most.
   *
   * @return whether there was such a connection
   */
  boolean end(String node, long connection, boolean whole);
}
