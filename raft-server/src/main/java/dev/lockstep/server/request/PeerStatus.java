package dev.lockstep.server.request;

import dev.lockstep.protocol.History;
import dev.lockstep.server.disk.CopyDisks;
import dev.lockstep.server.disk.DiskWatch;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The status that another node reports. A string field is empty if the node did not report it.
 *
 * @param incarnation the random id of the node's data directory
 * @param start an id that changes whenever the node starts
 * @param format the newest format that the node can read
 * @param agreedFormat the format that the node's cluster uses
 * @param appliedIndex the last entry that the node has applied, or -1 if unknown
 * @param fault why the node does not serve; empty if it does
 * @param values all reported values, by their status keys
 */
public record PeerStatus(
    String node,
    String cluster,
    String clusterId,
    String incarnation,
    String start,
    String version,
    int format,
    int agreedFormat,
    long appliedIndex,
    OptionalLong lastLogIndex,
    OptionalLong clockMillis,
    long snapshotReceivedBytes,
    long snapshotExpectedBytes,
    String fault,
    Map<String, String> values) {

  /** The placeholder that is used when a node does not answer a status request. */
  public static final PeerStatus UNKNOWN = parse(Map.of());

  /**
   * Parses another node's status report. Old versions do not report a log format, and are assumed
   * to use format 1.
   */
  public static PeerStatus parse(Map<String, String> values) {
    return new PeerStatus(
        values.getOrDefault("node", ""),
        values.getOrDefault("cluster", ""),
        values.getOrDefault("cluster.id", ""),
        values.getOrDefault("incarnation", ""),
        values.getOrDefault("start", ""),
        values.getOrDefault("version.lockstep", ""),
        (int) number(values, "format").orElse(1),
        (int) number(values, "format.agreed").orElse(1),
        number(values, "applied.index").orElse(-1),
        number(values, "log.last"),
        number(values, "clock.millis"),
        number(values, "snapshot.receivedBytes").orElse(0),
        number(values, "snapshot.expectedBytes").orElse(0),
        values.getOrDefault("fault", ""),
        values);
  }

  private static OptionalLong number(Map<String, String> values, String key) {
    String text = values.getOrDefault(key, "");
    return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
  }

  /** Returns the node's history. For an older version, that is what its cluster id says. */
  public History history() {
    String text = values.get("cluster.history");
    return text == null ? History.of(clusterId) : History.parse(text);
  }

  /**
   * Whether the node's disk has failed, or is slow just now. Disks that slow down together do not
   * count as failed at the same moment.
   */
  public boolean hasSlowDisk() {
    return !values.getOrDefault(CopyDisks.FAILURE, "").isEmpty()
        || number(values, CopyDisks.SYNC_MILLIS).orElse(0) >= DiskWatch.SLOW_MILLIS;
  }

  /** Whether the node has a member list newer than this version, in which the member is leaving. */
  public boolean knowsAsLeaving(String member, long listVersion) {
    return number(values, "members.version").orElse(0) > listVersion
        && List.of(values.getOrDefault("members.leaving", "").split(",")).contains(member);
  }

  /** Whether the node belongs to the cluster with this id. */
  public boolean belongsTo(String expectedClusterId) {
    return clusterId.equals(expectedClusterId);
  }

  /** Whether the expected member has answered, and not another node at its address. */
  public boolean isFrom(String expectedNode, String expectedClusterId) {
    return node.equals(expectedNode) && belongsTo(expectedClusterId);
  }
}
