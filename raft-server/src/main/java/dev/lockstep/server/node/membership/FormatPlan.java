package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.ClusterMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Which format the cluster can agree on: the newest that every member reads, learners and those who
 * are leaving too, because all of them are sent the log.
 *
 * @param format never older than the one that is agreed on
 * @param holding who keeps the cluster from a newer one, and why
 */
public record FormatPlan(int format, List<String> holding) {
  public FormatPlan {
    holding = List.copyOf(holding);
  }

  /**
   * Computes the plan.
   *
   * @param agreed the format that the cluster has agreed on
   * @param newest the format that the leader reads
   * @param reads the newest format that each member reads, by its id; of those that answer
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
