package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.ClusterMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The log format version to which the cluster can upgrade, and the members that prevent a newer
 * one. All members that receive the log must be able to read the format, including learners and
 * members that are leaving.
 *
 * @param format the newest version that every member can read, but at least the cluster's current
 *     version
 * @param holding a message for each member that prevents a newer version
 */
public record FormatPlan(int format, List<String> holding) {
  public FormatPlan {
    holding = List.copyOf(holding);
  }

  /**
   * Determines the format version to which the cluster can upgrade.
   *
   * @param agreed the cluster's current version
   * @param newest the newest version that the leader can read
   * @param reads the newest version that each responding member can read, by member id
   */
  public static FormatPlan of(
      int agreed, int newest, List<ClusterMember> members, Map<String, Integer> reads) {
    int common = members.isEmpty() ? agreed : newest;
    List<String> holding = new ArrayList<>();
    for (ClusterMember member : members) {
      Integer format = reads.get(member.id());
      if (format == null) {
        holding.add(member.id() + " does not answer");
      } else if (format < newest) {
        holding.add(member.id() + " reads up to format " + format);
      }
      common = Math.min(common, format == null ? agreed : format);
    }
    return new FormatPlan(Math.max(common, agreed), holding);
  }
}
