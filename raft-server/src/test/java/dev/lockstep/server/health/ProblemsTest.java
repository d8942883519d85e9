package dev.lockstep.server.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Topology;
import dev.lockstep.server.placement.MoveProgress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What follows from the reports of three nodes with the databases shop and billing. The statuses
 * begin with only the values that version 0.3.0 has.
 */
final class ProblemsTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final String ENTRY = "placement.database.billing";
  private static final String COPY = "placement.copy.7";

  private final Map<String, Map<String, String>> shop = new HashMap<>();
  private final Map<String, Map<String, String>> billing = new HashMap<>();

  @BeforeEach
  void healthy() {
    for (String node : NODES) {
      shop.put(node, status(node, "shop"));
      billing.put(node, status(node, "billing"));
      copy(node, "HEALTHY", "");
    }
    copy("n1", "HEALTHY,LEADS", "n1,n2,n3");
    catalog("ready n1,n2,n3");
  }

  @Test
  void healthyClusterHasNoProblemAndNeedsNoSingleNode() {
    assertThat(problems()).isEmpty();
    NODES.forEach(node -> assertThat(dependingOn(node)).isEmpty());
  }

  @Test
  void archiveOfAnAdditionalDatabaseIsWatchedAlsoDuringAMove() {
    billing.get("n2").put("archive.failure", "no such bucket");
    billing.get("n3").put("archive.lagMillis", "61000");
    catalog("moving n1,n2");

    assertThat(problems()).containsExactly("archive-failing n2 billing", "archive-late n3 billing");
  }

  @Test
  void deadNodeIsOneProblemAndMakesTheOthersNecessary() {
    shop.remove("n3");

    assertThat(problems()).containsExactly("node-down n3 ");
    assertThat(dependingOn("n2")).containsExactly("shop", "billing");
    assertThat(dependingOn("n3")).isEmpty();
  }

  @Test
  void lostCopyIsMissingUntilItsReplacementVotes() {
    shop.get("n3").remove(COPY);
    assertThat(problems()).containsExactly("copy-missing n3 billing");

    copy("n3", "HEALTHY,JOINING", "");
    copy("n1", "HEALTHY,LEADS", "n1,n2");
    assertThat(problems()).containsExactly("copy-missing n3 billing");
    assertThat(dependingOn("n2")).containsExactly("billing");
  }

  @Test
  void firstDatabaseMissesAJoiningNodeIfItsVoteWouldLetAnotherFail() {
    shop.get("n1").putAll(Map.of("members.voters", "n1,n2", "members.joining", "n3=0/0"));

    assertThat(problems()).containsExactly("copy-missing n3 shop");
  }

  @Test
  void repairIsOneProblemWithItsCauseAndWhatItWaitsFor() {
    billing.remove("n3");
    assertThat(problems()).containsExactly("copy-closed n3 billing");

    shop.get("n3").put("placement.trouble.7", "DAMAGED its log is damaged");
    shop.get("n3").put("placement.wait.7", "there is no room");
    assertThat(problems()).containsExactly("copy-damaged n3 billing");
    assertThat(report().problems().get(0).cause()).contains("its log is damaged", "no room");

    shop.get("n3").remove(COPY);
    shop.get("n3").put("placement.trouble.7", "REPAIRING its log is damaged");
    assertThat(problems()).containsExactly("copy-repairing n3 billing");
  }

  @Test
  void copyThatLagsOrIsCutOffDoesNotCountForTheMajority() {
    billing.get("n3").put("applied.index", "1");
    shop.get("n2").put("leader", "");

    assertThat(problems()).containsExactly("copy-cut-off n2 shop", "copy-lagging n3 billing");
    assertThat(dependingOn("n2")).containsExactly("billing");
    assertThat(dependingOn("n3")).containsExactly("shop");
  }

  @Test
  void failingDiskIsOneProblemAndItsCopiesDoNotCountForTheMajority() {
    shop.get("n3").put("disk.failure", "a sync takes 6 s");
    billing.get("n3").put("disk.failure", "a sync takes 7 s");

    assertThat(problems()).containsExactly("disk-failing n3 ");
    assertThat(dependingOn("n2")).containsExactly("shop", "billing");
    assertThat(dependingOn("n3")).isEmpty();
  }

  @Test
  void slowDisksTakeWritesAndHungOnesDoNot() {
    shop.values().forEach(status -> status.put("disk.failure", "a sync takes 2 s"));
    assertThat(report().main().takesWrites()).isTrue();
    assertThat(report().problems().get(0).cause()).contains("no majority has working disks");

    shop.get("n1").put("disk.syncMillis", "5000");
    assertThat(report().main().takesWrites()).isFalse();
  }

  @Test
  void databaseWithoutALeaderLacksAnElectionOrAMajority() {
    NODES.forEach(node -> copy(node, "", ""));
    assertThat(problems()).containsExactly("no-leader  billing");

    shop.get("n2").remove(COPY);
    shop.get("n3").remove(COPY);
    assertThat(problems()).startsWith("no-majority  billing");
  }

  @Test
  void copyThatIsOutOfServiceDoesNotMakeAnElectionLookPossible() {
    shop.remove("n1");
    billing.remove("n1");
    assertThat(problems()).contains("no-leader  billing");

    billing.get("n2").put("fault", "it holds the data of a former member");

    assertThat(problems()).contains("no-majority  billing").doesNotContain("no-leader  billing");
  }

  @Test
  void fullCopyThatIsCutOffIsNotBlamedOnTheNetwork() {
    shop.get("n2").putAll(Map.of("leader", "", "disk.full", "0 MiB are free"));

    assertThat(report().problems())
        .filteredOn(problem -> problem.kind() == ProblemKind.COPY_CUT_OFF)
        .singleElement()
        .satisfies(problem -> assertThat(problem.nextStep()).contains("free some space"));
  }

  @Test
  void skippingAnEntryIsNotAdvisedWhileAMemberCannotBeAsked() {
    billing.values().forEach(s -> s.putAll(Map.of("stuck", "x", "stuck.undecidable", "20001")));
    assertThat(problems()).contains("entry-undecidable  billing");

    shop.remove("n3");
    assertThat(problems()).doesNotContain("entry-undecidable  billing");
  }

  @Test
  void moveThatWaitsIsStalledAtOnce() {
    catalog("moving n1,n2");
    assertThat(problems()).isEmpty();

    shop.get("n2").put("placement.wait.7", "there is no room");
    assertThat(problems()).containsExactly("move-stalled n2 billing");
  }

  @Test
  void moveIsStalledIfItGetsNoFurtherThanItHasBeen() {
    catalog("moving n1,n2");
    Map<String, MoveProgress> progress = new HashMap<>();
    NODES.forEach(node -> progress.put(node, new MoveProgress()));

    assertThat(problemsAt(progress, 0, 50)).isEmpty();
    assertThat(problemsAt(progress, 30_000, 0)).isEmpty();
    assertThat(problemsAt(progress, 61_000, 50)).containsExactly("move-stalled  billing");
    assertThat(problemsAt(progress, 62_000, 51)).isEmpty();
  }

  private List<String> problemsAt(Map<String, MoveProgress> progress, long millis, int percent) {
    shop.get("n2").compute(COPY, (key, copy) -> copy.replaceAll("\\d+$", "" + percent));
    progress.forEach((node, moves) -> moves.describe(shop.get(node), millis));
    return problems();
  }

  @Test
  void diskIsLowAndThenFullOnceForAllDatabases() {
    shop.get("n2").putAll(Map.of("disk.totalBytes", "1000", "disk.freeBytes", "109"));
    assertThat(problems()).isEmpty();

    shop.get("n2").put("disk.freeBytes", "108");
    assertThat(problems()).containsExactly("disk-low n2 ");

    shop.get("n2").put("disk.full", "3 MiB are free on one path");
    billing.get("n2").put("disk.full", "3 MiB are free on another");
    assertThat(problems()).containsExactly("disk-full n2 ");
  }

  @Test
  void certificateIsAProblemFromTwoWeeksBeforeItsEnd() {
    Map.of("n1", 15, "n2", 13, "n3", -1)
        .forEach((node, days) ->
            shop.get(node)
                .put(MemberStatus.CERTIFICATE_END, "" + Duration.ofDays(days).toMillis()));

    assertThat(problems()).containsExactly("certificate-expired n3 ", "certificate-expiring n2 ");
  }

  @Test
  void restartedNodeWaitsForEachCopyAsLongAsItsDatabaseHasALeader() {
    CatchUp n3 = new CatchUp("n3");
    assertThat(n3.pending(report().quorums(), "shop"::equals, 0)).containsExactly("billing");
    assertThat(n3.pending(report().quorums(), name -> true, 0)).isEmpty();

    shop.get("n3").remove(COPY);
    copy("n1", "HEALTHY,LEADS", "n1,n2");
    assertThat(n3.pending(report().quorums(), name -> true, 3_600_000)).containsExactly("billing");
  }

  @Test
  void restartedNodeWaitsForAnElectionButNotForALostMajority() {
    CatchUp n3 = new CatchUp("n3");
    NODES.forEach(node -> copy(node, "", ""));

    assertThat(n3.pending(report().quorums(), "shop"::equals, 0)).containsExactly("billing");
    assertThat(n3.pending(report().quorums(), "shop"::equals, CatchUp.LEADERLESS_MILLIS_MAX))
        .isEmpty();
  }

  private static Map<String, String> status(String node, String database) {
    return new HashMap<>(
        Map.of(
            "node", node,
            "database", database,
            "role", node.equals("n1") ? "LEADER" : "FOLLOWER",
            "leader", "n1",
            "fault", "",
            "clock.millis", "0",
            "applied.index", "20000"));
  }

  private void catalog(String entry) {
    shop.values().forEach(status -> status.put(ENTRY, "7 " + entry));
  }

  private void copy(String node, String flags, String voters) {
    shop.get(node)
        .put(
            COPY,
            "name=billing incarnation=%s flags=%s cluster=7 term=1 version=1 members=n1:n1,n2:n2,n3:n3 voters=%s applied=9 bytes=9 clients=0 percent=100"
                .formatted(node, flags, voters));
  }

  private ClusterReport report() {
    return ClusterReport.collect(
        (database, node) -> {
          Map<String, String> values = (database.isEmpty() ? shop : billing).get(node.nodeId());
          return CompletableFuture.completedFuture(
              values == null
                  ? new MemberStatus(node.nodeId(), "", Map.of(), "gone")
                  : new MemberStatus(node.nodeId(), "", values, ""));
        },
        NODES.stream().map(node -> new Topology.Member(node, node, 7400)).toList());
  }

  private List<String> problems() {
    return report().problems().stream()
        .map(problem -> String.join(" ", problem.kind().id(), problem.node(), problem.database()))
        .toList();
  }

  private List<String> dependingOn(String node) {
    return report().quorums().stream()
        .filter(quorum -> quorum.dependsOn(node))
        .map(Quorum::database)
        .toList();
  }
}
