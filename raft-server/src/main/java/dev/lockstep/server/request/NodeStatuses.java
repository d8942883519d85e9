package dev.lockstep.server.request;

import dev.lockstep.protocol.OpenConnection;
import java.util.List;
import java.util.Map;

/** Queries the other nodes for their status and connections. */
public interface NodeStatuses {
  /** Returns the statuses by node id, omitting nodes that do not answer within a second. */
  Map<String, PeerStatus> ask();

  /** Returns the latest result of {@link #ask}, whoever called it. Does not block. */
  default Map<String, PeerStatus> latest() {
    return Map.of();
  }

  /**
   * Returns the client connections by node id, omitting nodes that do not answer within a second.
   */
  Map<String, List<OpenConnection>> connections();

  /**
   * Asks another node to cancel a connection's request, or to close the connection if {@code whole}
   * is set. Has a timeout of one second.
   *
   * @return whether there was such a connection
   */
  boolean end(String node, long connection, boolean whole);
}
