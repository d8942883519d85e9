package dev.lockstep.server.cli.admin;

import dev.lockstep.server.cli.admin.ClusterReport.Member;
import java.util.ArrayList;
import java.util.List;

/** Reports nodes whose clock differs from the others, and a wrong database time. */
final class ClockReport {
  /** The status key for how far a node's clock was ahead of this machine's. */
  static final String OFFSET = "clock.aheadOfAskerMillis";

  private static final long MILLIS_MAX = 2_000;

  /**
   * The clock difference that is tolerated if only one node responds. It is larger than usual,
   * because that node's clock can only be compared with the clock of the machine running this
   * command.
   */
  private static final long ALONE_MILLIS_MAX = 300_000;

  /**
   * How far the database's clock may be ahead before the report advises resetting it. Up to this
   * limit, the report advises waiting for real time to catch up.
   */
  private static final long WAIT_MILLIS_MAX = 300_000;

  private ClockReport() {}

  /** Lists the clock problems of the responding members. */
  static List<String> problems(List<Member> members) {
    List<String> problems = new ArrayList<>();
    List<Member> compared =
        members.stream().filter(member -> !member.text(OFFSET).isEmpty()).toList();
    List<Long> offsets = compared.stream().map(member -> member.number(OFFSET)).sorted().toList();
    int count = offsets.size();
    if (count == 1 && Math.abs(offsets.get(0)) > ALONE_MILLIS_MAX) {
      problems.add(
          "The clock of %s is %s %s this machine's. Use NTP on both."
              .formatted(
                  compared.get(0).id(),
                  time(Math.abs(offsets.get(0))),
                  offsets.get(0) > 0 ? "ahead of" : "behind"));
    } else if (count == 2 && offsets.get(1) - offsets.get(0) > MILLIS_MAX) {
      problems.add(
          "The clocks of %s and %s differ by %s. Use NTP on both."
              .formatted(
                  compared.get(0).id(),
                  compared.get(1).id(),
                  time(offsets.get(1) - offsets.get(0))));
    } else if (count > 2) {
      long right = offsets.get(count / 2);
      for (Member member : compared) {
        long ahead = member.number(OFFSET) - right;
        if (Math.abs(ahead) > MILLIS_MAX) {
          problems.add(
              "The clock of %s is %s %s the others'. Use NTP."
                  .formatted(
                      member.id(), time(Math.abs(ahead)), ahead > 0 ? "ahead of" : "behind"));
        }
      }
    }
    long ahead =
        members.stream().mapToLong(member -> member.number("clock.aheadMillis")).min().orElse(0);
    if (ahead > MILLIS_MAX) {
      problems.add(
          "The time of the database is %s ahead of all clocks, since a write came while one was wrong. CURRENT_TIMESTAMP stands still until they have caught up. %s"
              .formatted(
                  time(ahead),
                  ahead > WAIT_MILLIS_MAX
                      ? "'lockstep reset-clock HOST:PORT' puts it right."
                      : "That passes by itself."));
    }
    return problems;
  }

  private static String time(long millis) {
    return millis < 10_000 ? millis + " ms" : ClusterReportText.duration(millis / 1_000);
  }
}
