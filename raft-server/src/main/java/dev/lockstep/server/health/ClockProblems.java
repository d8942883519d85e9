package dev.lockstep.server.health;

import java.util.List;

/** Finds nodes whose clock differs from the others, and a wrong database time. */
final class ClockProblems {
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

  private ClockProblems() {}

  static void ofNodes(DatabaseReport report, ProblemList list) {
    List<MemberStatus> compared =
        settled(report).stream()
            .filter(member -> !member.text(MemberStatus.CLOCK_OFFSET).isEmpty())
            .toList();
    List<Long> offsets = compared.stream().map(ClockProblems::offset).sorted().toList();
    int count = offsets.size();
    if (count == 1 && Math.abs(offsets.get(0)) > ALONE_MILLIS_MAX) {
      list.add(
          ProblemKind.CLOCKS_DIFFER,
          compared.get(0).id(),
          distance(compared.get(0), offsets.get(0)) + " this machine's.",
          "Use NTP on both.");
    } else if (count == 2 && offsets.get(1) - offsets.get(0) > MILLIS_MAX) {
      list.add(
          ProblemKind.CLOCKS_DIFFER,
          "",
          "The clocks of %s and %s differ by %s."
              .formatted(
                  compared.get(0).id(),
                  compared.get(1).id(),
                  time(offsets.get(1) - offsets.get(0))),
          "Use NTP on both.");
    } else if (count > 2) {
      for (MemberStatus member : compared) {
        long ahead = offset(member) - offsets.get(count / 2);
        if (Math.abs(ahead) > MILLIS_MAX) {
          list.add(
              ProblemKind.CLOCKS_DIFFER,
              member.id(),
              distance(member, ahead) + " the others'.",
              "Use NTP.");
        }
      }
    }
  }

  static void ofDatabase(DatabaseReport report, ProblemList.Scope scope) {
    long ahead =
        settled(report).stream().mapToLong(m -> m.number("clock.aheadMillis")).min().orElse(0);
    if (ahead > MILLIS_MAX) {
      scope.add(
          ProblemKind.TIME_AHEAD,
          "",
          "The time of the database is %s ahead of all clocks, since a write came while one was wrong. CURRENT_TIMESTAMP stands still until they have caught up."
              .formatted(time(ahead)),
          ahead > WAIT_MILLIS_MAX
              ? "'lockstep reset-clock HOST:PORT%s' puts it right."
                  .formatted(scope.isMain() ? "" : " --database " + scope.database())
              : "That passes by itself.");
    }
  }

  private static List<MemberStatus> settled(DatabaseReport report) {
    return report.answering().stream().filter(member -> !report.joins(member)).toList();
  }

  private static long offset(MemberStatus member) {
    return member.number(MemberStatus.CLOCK_OFFSET);
  }

  private static String distance(MemberStatus member, long aheadMillis) {
    return "The clock of %s is %s %s"
        .formatted(
            member.id(), time(Math.abs(aheadMillis)), aheadMillis > 0 ? "ahead of" : "behind");
  }

  private static String time(long millis) {
    return millis < 10_000 ? millis + " ms" : Units.duration(millis / 1_000);
  }
}
