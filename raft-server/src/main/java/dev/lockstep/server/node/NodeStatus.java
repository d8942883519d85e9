package dev.lockstep.server.node;

import dev.lockstep.server.log.LogStatus;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A node's status at one moment.
 *
 * @param role the node's Raft role
 * @param leader the leader's id, or an empty string if unknown
 * @param appliedIndex the last log index applied to the database
 * @param digest the running digest of the results of all applied commands, in hexadecimal
 * @param fault why the node no longer serves the database, or an empty string
 * @param values all status values by name, including purely informational values
 */
public record NodeStatus(
    String node,
    LogStatus.Role role,
    long term,
    String leader,
    long appliedIndex,
    String digest,
    String fault,
    Map<String, String> values) {
  public NodeStatus {
    values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
  }

  public boolean leads() {
    return role == LogStatus.Role.LEADER;
  }

  public boolean healthy() {
    return fault.isEmpty();
  }
}
