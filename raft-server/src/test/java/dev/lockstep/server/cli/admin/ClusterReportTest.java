package dev.lockstep.server.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.health.MemberStatus;
import dev.lockstep.server.health.Problem;
import dev.lockstep.server.health.ProblemKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What an operator is told of a cluster. */
final class ClusterReportTest {
  private static final MemberStatus LEADER = member("n1", "role", "LEADER");
  private static final MemberStatus FOLLOWER = member("n2", "role", "FOLLOWER");
  private static final MemberStatus GONE =
      new MemberStatus("n3", "db3:7400", Map.of(), "Connection refused");

  @Test
  void tieAndRefusedStatementAreProblems() {
    MemberStatus leader = member("n1", "role", "LEADER", "crash.refused", "it kills nodes");
    MemberStatus tied =
        member("n2", "role", "FOLLOWER", "fault", "no majority of the replicas is alike");

    assertThat(String.join(" ", problems(report(leader, tied))))
        .contains("compare the files before", "because it kills nodes")
        .doesNotContain("'lockstep rebuild'");
  }

  @Test
  void ageOfTheLastCompleteComparisonIsShown() {
    MemberStatus restarted = member("n1", "role", "LEADER", "checkpoint.passAgeMillis", "");
    MemberStatus other = member("n2", "role", "FOLLOWER", "checkpoint.passAgeMillis", "300000");

    assertThat(ClusterReportText.forPeople(new ClusterReport(List.of(restarted, other))))
        .contains("The last complete comparison of the nodes ended 5 min ago.");
  }

  @Test
  void sqlModeIsThatOfTheNodeThatHasAppliedTheMost() {
    MemberStatus behind = member("n1", "setting.sqlMode", "sqlite", "applied.index", "1");
    ClusterReport report = report(behind, member("n2", "setting.sqlMode", "standard"), GONE);

    assertThat(ClusterReportText.forPeople(report)).contains("SQL mode: standard");
    assertThat(ClusterReportText.json(report)).contains("\"sqlMode\":\"standard\"");
  }

  @Test
  void healthyClusterHasNoProblems() {
    ClusterReport report = report(LEADER, FOLLOWER, member("n3", "role", "FOLLOWER"));

    assertThat(problems(report)).isEmpty();
    assertThat(ClusterReportText.summary(report))
        .isEqualTo("Cluster demo, database shop: takes writes, n1 leads; one node may fail");
  }

  @Test
  void lostNodeIsNamedWithWhatToDo() {
    ClusterReport report = report(LEADER, FOLLOWER, GONE);

    assertThat(report.main().takesWrites()).isTrue();
    assertThat(ClusterReportText.summary(report)).endsWith("no node may fail");
    assertThat(problems(report))
        .singleElement()
        .asString()
        .startsWith("n3 does not answer at db3:7400: Connection refused.");
  }

  @Test
  void nodeThatRefusesToAnswerIsNotTakenForOneThatIsGone() {
    MemberStatus starting =
        new MemberStatus("n3", "db3:7400", Map.of("runs", "true"), "it knows no users yet");

    assertThat(problems(report(LEADER, FOLLOWER, starting)))
        .singleElement()
        .asString()
        .startsWith("n3 runs, but its status is not available: it knows no users yet.");
  }

  @Test
  void withoutMajorityNothingIsWritten() {
    ClusterReport report =
        report(FOLLOWER, GONE, new MemberStatus("n1", "db1:7400", Map.of(), "gone"));

    assertThat(ClusterReportText.summary(report)).endsWith("takes no writes");
    assertThat(problems(report).get(0)).startsWith("Only 1 of 3 nodes serve, and writes need 2.");
  }

  @Test
  void learnerHasNoVote() {
    MemberStatus leader = member("n1", "role", "LEADER", "members.learners", "n2,n3");

    ClusterReport report = report(leader, FOLLOWER, GONE);

    assertThat(report.main().takesWrites()).isTrue();
    assertThat(report.nodesThatMayFail()).isZero();
  }

  @Test
  void whoeverJoinsIsNeitherCountedNorMissed() {
    String joining = "n2=12500000/226000000,n3=0/0";
    MemberStatus leader =
        member("n1", "role", "LEADER", "members.voters", "n1", "members.joining", joining);
    MemberStatus n2 =
        new MemberStatus("n2", "db2:7400", Map.of(), "this node does not know any users yet");

    ClusterReport report = report(leader, n2, member("n3", "applied.index", "0"));

    assertThat(ClusterReportText.summary(report))
        .endsWith("takes writes, n1 leads; no node may fail; n2 joins: 12 of 226 MB; n3 joins");
    assertThat(problems(report)).isEmpty();
    assertThat(ClusterReportText.forPeople(report))
        .anyMatch(line -> line.startsWith("  n2 ") && line.endsWith("  joins"))
        .anyMatch(line -> line.startsWith("  n3 ") && line.contains("  joins  "));
  }

  @Test
  void aNodeJoinsThoughItHasNotAnsweredTheLeaderInTime() {
    MemberStatus leader = member("n1", "role", "LEADER", "members.voters", "n1");
    MemberStatus n2 =
        member("n2", "snapshot.receivedBytes", "12500000", "snapshot.expectedBytes", "226000000");

    assertThat(ClusterReportText.summary(report(leader, n2))).endsWith("n2 joins: 12 of 226 MB");
  }

  @Test
  void missingLeaderIsToldIfThereIsAMajority() {
    assertThat(problems(report(FOLLOWER, member("n1", "role", "CANDIDATE"))))
        .singleElement()
        .asString()
        .startsWith("There is no leader.");
  }

  @Test
  void writesNeedAMajorityWithRoom() {
    assertThat(report(LEADER, member("n2", "disk.full", "3 MiB left")).main().takesWrites())
        .isFalse();
  }

  @Test
  void eachTroubleOfANodeIsTold() {
    assertTold("fault", "the file is damaged", "n2 is out of service: the file is damaged");
    assertTold("rebuild", "31 %", "n2 is copying the state of another node: 31 %");
    assertTold("disk.full", "3 MiB left", "The disk of n2 is full: 3 MiB left");
    assertTold("snapshot.failure", "no room", "n2 cannot take snapshots");
    assertTold("archive.failure", "no such disk", "n2 does not archive: no such disk. Until");
    assertTold("archive.abandoned", "/backup/n2", "n2 has begun a new archive");
    assertTold("archive.lagMillis", "61000", "n2 does not archive: it is 61 s behind.");
    assertTold("applied.index", "1", "n2 is 19,999 log entries behind");
    assertTold("version.lockstep", "0.2.0", "The nodes run different versions: 0.1.0 with");
    assertTold("members.trouble", "n9 is unknown", "n2: n9 is unknown");
  }

  @Test
  void clockThatIsWrongIsNamedAndNotTheRightOnes() {
    assertThat(
            problems(report(clocks("n1", 0, 90_000), clocks("n2", 90_000, 0), clocks("n3", 0, 0))))
        .containsExactly("The clock of n2 is 90 s ahead of the others'. Use NTP.");
    assertThat(problems(report(clocks("n1", 0, 0), clocks("n2", -2_500, 2_500))))
        .containsExactly("The clocks of n1 and n2 differ by 2500 ms. Use NTP on both.");
  }

  @Test
  void clockOfANodeAloneIsComparedWithThatOfWhoAsks() {
    assertThat(problems(report(clocks("n1", 90_000, 0)))).isEmpty();
    assertThat(problems(report(clocks("n1", 31_536_001_000L, 0))))
        .containsExactly("The clock of n1 is 365 days ahead of this machine's. Use NTP on both.");
  }

  @Test
  void timeOfTheDatabaseThatIsAheadOfAllClocksIsToldWithTheWayBack() {
    long year = 31_536_001_000L;

    assertThat(problems(report(clocks("n1", 0, year), clocks("n2", 5, year - 5))))
        .singleElement()
        .asString()
        .startsWith("The time of the database is 365 days ahead of all clocks")
        .endsWith("'lockstep reset-clock HOST:PORT' puts it right.");
  }

  /**
   * @param aheadMillis how far the node's clock is ahead of the clock of the asking client
   * @param databaseAheadMillis how far the database's time is ahead of the node's clock
   */
  private static MemberStatus clocks(String id, long aheadMillis, long databaseAheadMillis) {
    return member(
        id,
        "role",
        id.equals("n1") ? "LEADER" : "FOLLOWER",
        "clock.aheadOfAskerMillis",
        String.valueOf(aheadMillis),
        "clock.aheadMillis",
        String.valueOf(databaseAheadMillis));
  }

  @Test
  void formatThatIsNotServedIsCriticalOnceTheDatabaseIsFounded() {
    MemberStatus old = member("n1", "format", "7", "format.agreed", "5", "applied.index", "9");
    MemberStatus blank = member("n1", "format", "7", "format.agreed", "1", "applied.index", "0");

    assertThat(report(old, GONE).problems())
        .filteredOn(problem -> problem.kind() == ProblemKind.FORMAT_TOO_OLD)
        .singleElement()
        .satisfies(
            problem -> assertThat(problem.cause()).contains("format 5", "n3 does not answer"));
    assertThat(problems(report(blank, GONE))).noneMatch(problem -> problem.contains("format"));
  }

  @Test
  void whoeverHoldsANewerFormatBackIsNamed() {
    MemberStatus leader = member("n1", "role", "LEADER", "format", "7", "format.agreed", "6");
    MemberStatus old = member("n2", "role", "FOLLOWER", "format", "6", "format.agreed", "6");
    MemberStatus upgraded = member("n2", "role", "FOLLOWER", "format", "7", "format.agreed", "6");

    assertThat(problems(report(leader, old, GONE)))
        .contains(
            "Features of format 7 are not available, and the cluster stays at format 6, until all"
                + " nodes can read it: n2 runs 0.1.0, n3 does not answer. Upgrade and start them,"
                + " or remove them.");
    // Once all nodes can read the format, it is raised within seconds, so there is no problem.
    assertThat(problems(report(leader, upgraded))).isEmpty();
  }

  private static void assertTold(String name, String value, String problem) {
    ClusterReport report = report(LEADER, member("n2", "role", "FOLLOWER", name, value));

    assertThat(problems(report)).anyMatch(told -> told.startsWith(problem));
  }

  @Test
  void tableAndJsonSayTheSame() {
    ClusterReport report = report(LEADER, member("n2", "fault", "a \"fault\"\n"), GONE);

    assertThat(ClusterReportText.forPeople(report))
        .contains(
            "  NODE  ADDRESS        IS              APPLIED  BEHIND  CLIENTS    UP",
            "  n1    db-of-n1:7400  leader           20,000       0        3  26 h",
            "  n2    db-of-n2:7400  OUT OF SERVICE   20,000       0        3  26 h",
            "  n3    db3:7400       NO ANSWER");
    assertThat(ClusterReportText.json(report))
        .startsWith(
            "{\"takesWrites\":false,\"leader\":\"n1\",\"nodesThatMayFail\":0,\"problems\":[\"")
        .contains(
            "{\"kind\":\"node-down\",\"severity\":\"warning\",\"node\":\"n3\",\"database\":null,\"cause\":\"n3"
                + " does not answer at db3:7400: Connection refused.\",\"nextStep\":\"")
        .contains("\"runbook\":\"docs/operations/runbooks/NODE-DOWN.md\"}")
        .contains("\"fault\":\"a \\\"fault\\\"\\u000a\"")
        .contains("\"answers\":false,\"failure\":\"Connection refused\"}");
  }

  @Test
  void sizeOfTheFirstDatabaseIncludesItsWal() {
    MemberStatus leader =
        member(
            "n1",
            "role",
            "LEADER",
            "file.bytes",
            "4096",
            "file.walBytes",
            "5000000",
            "placement.database.billing",
            "7 creating n1");

    assertThat(ClusterReportText.json(report(leader))).contains("\"sizeBytes\":5004096");
  }

  @Test
  void twoLeadersAreAProblem() {
    assertThat(problems(report(LEADER, member("n2", "role", "LEADER", "term", "1"))))
        .singleElement()
        .asString()
        .startsWith("Several nodes lead: n1, n2.");
  }

  @Test
  void lastCopyOfAnotherHistoryIsNamedWithoutAdviceThatDestroysIt() {
    MemberStatus empty = member("n1", "role", "LEADER", "cluster.id", "new");
    MemberStatus last = member("n3", "cluster.id", "old", "fault", "it has other data");

    assertThat(problems(report(empty, member("n2", "cluster.id", "new"), last)))
        .anyMatch(problem -> problem.contains("new on n1, n2; old on n3"))
        .noneMatch(problem -> problem.contains("lockstep rebuild"));
  }

  @Test
  void copyThatIsSetAsideIsListedAndFailsOnlyIfWritesMayBeMissing() {
    MemberStatus kept = member("n2", "aside.1", "shop\th1\t7\t10\tkeep\t/data/1\tit was set back");
    MemberStatus lost =
        member("n2", "aside.1", "shop\th1\t7\t10\texamine\t/data/1\tit was replaced");

    assertThat(problems(report(LEADER, kept))).isEmpty();
    assertThat(ClusterReportText.forPeople(report(LEADER, kept)))
        .anyMatch(line -> line.contains("/data/1"));
    assertThat(problems(report(LEADER, lost)))
        .singleElement()
        .asString()
        .contains("acknowledged writes", "/data/1");
  }

  @Test
  void skippingAnEntryIsAdvisedOnlyIfWaitingCannotHelp() {
    MemberStatus waiting = member("n1", "role", "LEADER", "stuck", "it waits");
    MemberStatus unable = member("n2", "stuck", "it cannot agree", "stuck.undecidable", "20001");

    assertThat(String.join(" ", problems(report(waiting, unable))))
        .containsSubsequence("it cannot agree", "acknowledged", "--skip-entry 20001");
    for (ClusterReport mayHeal :
        List.of(
            report(waiting, member("n2", "stuck", "it waits")),
            report(LEADER, unable),
            report(waiting, unable, GONE))) {
      assertThat(problems(mayHeal)).noneMatch(problem -> problem.contains("--skip-entry"));
    }
  }

  @Test
  void noNodeMayFailUntilAnEmptiedNodeHasItsAdditionalDatabasesBack() {
    ClusterReport copying = withBilling("moving", "n1,n2", "c", "HEALTHY");

    assertThat(ClusterReportText.summary(copying))
        .endsWith("n1 leads; no node may fail, because of billing");
    assertThat(ClusterReportText.json(copying)).contains("\"nodesThatMayFail\":0");
    assertThat(withBilling("ready", "n1,n2,n3", "new", "HEALTHY").nodesThatMayFail()).isZero();
    assertThat(withBilling("ready", "n1,n2,n3", "c", "").nodesThatMayFail()).isZero();
    assertThat(ClusterReportText.summary(withBilling("ready", "n1,n2,n3", "c", "HEALTHY")))
        .endsWith("one node may fail");
    assertThat(ClusterReportText.summary(withBilling("creating", "n1", "c", "")))
        .endsWith("one node may fail");
  }

  /** Returns three healthy nodes with an additional database, whose copy on n3 is as given. */
  private static ClusterReport withBilling(
      String state, String voters, String incarnation, String flags) {
    String entry = "placement.database.billing";
    String wanted = "7 " + state + " n1,n2,n3";
    String key = "placement.copy.7";
    String copy =
        "name=billing incarnation=%s flags=%s cluster=7 term=1 version=1 members=n1:a,n2:b,n3:c"
            + " voters=%s applied=9 bytes=9 clients=0 percent=100";
    String leading = copy.formatted("a", "HEALTHY,LEADS", voters);
    return report(
        member("n1", "node", "n1", entry, wanted, key, leading, "role", "LEADER"),
        member("n2", "node", "n2", entry, wanted, key, copy.formatted("b", "HEALTHY", "")),
        member("n3", "node", "n3", entry, wanted, key, copy.formatted(incarnation, flags, "")));
  }

  /** Returns the texts of the problems that make the cluster unhealthy. */
  private static List<String> problems(ClusterReport report) {
    return report.problems().stream().filter(Problem::isUnhealthy).map(Problem::text).toList();
  }

  private static ClusterReport report(MemberStatus... members) {
    return new ClusterReport(List.of(members));
  }

  private static MemberStatus member(String id, String... more) {
    Map<String, String> values =
        new HashMap<>(
            Map.of(
                "cluster", "demo",
                "database", "shop",
                "term", "7",
                "applied.index", "20000",
                "connections", "3",
                "uptime.seconds", "93600",
                "version.lockstep", "0.1.0",
                "version.sqlite", "3.54.1"));
    for (int i = 0; i < more.length; i += 2) {
      values.put(more[i], more[i + 1]);
    }
    return new MemberStatus(id, "db-of-" + id + ":7400", values, "");
  }
}
