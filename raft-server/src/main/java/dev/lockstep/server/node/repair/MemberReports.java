package dev.lockstep.server.node.repair;

import dev.lockstep.server.compare.CheckpointReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a member's status says about its recent checkpoints.
 *
 * @param origin see {@link StateOrigin}
 * @param uncompared whether the member has joined, and has not been compared completely since
 * @param stopped whether the member has a fault, and so reports no further checkpoint
 * @param values each checkpoint's {@link CheckpointReport#value}, by log index
 */
record MemberReports(String origin, boolean uncompared, boolean stopped, Map<Long, String> values) {
  private static final String COMPLETE = "checkpoint.reports";

  /** Reports without content have their own key, or older versions would see a difference. */
  private static final String WITHOUT_CONTENT = "checkpoint.results";

  static void describe(String origin, List<CheckpointReport> reports, Map<String, String> status) {
    status.put(StateOrigin.STATUS_KEY, origin);
    status.put(COMPLETE, encode(reports, true));
    status.put(WITHOUT_CONTENT, encode(reports, false));
  }

  private static String encode(List<CheckpointReport> reports, boolean withContent) {
    return reports.stream()
        .filter(report -> (report.content() != null) == withContent)
        .map(report -> report.index() + "=" + report.value())
        .collect(Collectors.joining(" "));
  }

  static MemberReports of(String member, Map<String, String> status) {
    Map<Long, String> values = new HashMap<>();
    for (String key : List.of(COMPLETE, WITHOUT_CONTENT)) {
      for (String report : status.getOrDefault(key, "").split(" ")) {
        int sign = report.indexOf('=');
        if (sign > 0) {
          values.put(Long.valueOf(report.substring(0, sign)), report.substring(sign + 1));
        }
      }
    }
    return new MemberReports(
        StateOrigin.of(member, status),
        StateOrigin.JOINED.equals(status.get(StateOrigin.STATUS_KEY)),
        !status.getOrDefault("fault", "").isEmpty(),
        values);
  }

  /** Whether older voters may decide without it. A report yet to come could still outvote them. */
  boolean yieldsAt(long index) {
    return uncompared && (stopped || values.containsKey(index));
  }
}
