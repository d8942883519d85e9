package dev.lockstep.server.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.server.node.repair.DivergenceVerdict.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who is right at a checkpoint. */
final class DivergenceVerdictTest {
  @Test
  void majorityIsRightWhoeverLeads() {
    assertThat(of(3, Map.of("n1", "a", "n2", "b", "n3", "b")).kind()).isEqualTo(Kind.DIVERGED);
    assertThat(of(3, Map.of("n1", "a", "n2", "a", "n3", "b")).kind()).isEqualTo(Kind.ALIKE);
    assertThat(of(3, Map.of("n1", "a", "n2", "a")).kind()).isEqualTo(Kind.ALIKE);
  }

  @Test
  void oneOtherOpinionOfThreeIsNotEnough() {
    assertThat(of(3, Map.of("n1", "a", "n2", "b")).kind()).isEqualTo(Kind.OPEN);
    assertThat(of(3, Map.of("n1", "a")).kind()).isEqualTo(Kind.OPEN);
  }

  @Test
  void withoutAMajorityNobodyIsRight() {
    assertThat(of(3, Map.of("n1", "a", "n2", "b", "n3", "c")).kind()).isEqualTo(Kind.NO_MAJORITY);
    assertThat(of(2, Map.of("n1", "a", "n2", "b")).kind()).isEqualTo(Kind.NO_MAJORITY);
    assertThat(of(4, Map.of("n1", "a", "n2", "a", "n3", "b", "n4", "b")).kind())
        .isEqualTo(Kind.NO_MAJORITY);
  }

  @Test
  void halfIsNoMajority() {
    assertThat(of(4, Map.of("n1", "a", "n2", "b", "n3", "b")).kind()).isEqualTo(Kind.OPEN);
    assertThat(of(5, Map.of("n1", "a", "n2", "b", "n3", "b", "n4", "b")).kind())
        .isEqualTo(Kind.DIVERGED);
  }

  @Test
  void reasonNamesTheDigestsAndWhoHasThem() {
    assertThat(of(3, Map.of("n1", "a", "n2", "b", "n3", "b")).reason())
        .isEqualTo(
            "this replica has diverged: its digests at index 7 are a, those of n2, n3 are b");
  }

  @Test
  void unconfirmedCopySharesTheVoteOfItsDonor() {
    assertThat(withCopyOfN2(Map.of("n1", "a", "n2", "b", "n3", "b"))).isEqualTo(Kind.NO_MAJORITY);
    assertThat(withCopyOfN2(Map.of("n1", "a", "n2", "b", "n3", "a"))).isEqualTo(Kind.ALIKE);
    assertThat(withCopyOfN2(Map.of("n1", "a", "n2", "a", "n3", "a"))).isEqualTo(Kind.ALIKE);
  }

  @Test
  void learnersNeitherStopNorOverruleASingleVoter() {
    Set<String> voter = Set.of("n1");
    assertThat(votersFirst("n1", voter, 2, Map.of("n1", "a", "n2", "b"))).isEqualTo(Kind.ALIKE);
    assertThat(votersFirst("n2", voter, 2, Map.of("n1", "a", "n2", "b"))).isEqualTo(Kind.DIVERGED);
    Map<String, String> heard = Map.of("n1", "a", "n2", "b", "n3", "b");
    assertThat(votersFirst("n1", voter, 3, heard)).isEqualTo(Kind.ALIKE);
    assertThat(votersFirst("n3", voter, 3, heard)).isEqualTo(Kind.DIVERGED);
  }

  @Test
  void learnersCondemnNobodyWhileAVoterMayStillDecide() {
    Map<String, String> heard = Map.of("n1", "a", "n2", "b", "n4", "b", "n5", "b");
    assertThat(votersFirst("n1", Set.of("n1", "n2", "n3"), 5, heard)).isEqualTo(Kind.OPEN);
  }

  @Test
  void learnerSettlesTheDisputeOfTwoVoters() {
    Map<String, String> heard = Map.of("n1", "a", "n2", "b", "n3", "b");
    assertThat(votersFirst("n1", Set.of("n1", "n2"), 3, heard)).isEqualTo(Kind.DIVERGED);
    assertThat(votersFirst("n2", Set.of("n1", "n2"), 3, heard)).isEqualTo(Kind.ALIKE);
  }

  @Test
  void joinedMembersCountOnlyIfNoOtherVoterIsLeft() {
    ClusterMember old = new ClusterMember("n1", "h", 1, 2, Role.VOTER, "");
    ClusterMember joined = new ClusterMember("n2", "h", 3, 4, Role.VOTER, "");
    ClusterMember learner = new ClusterMember("n3", "h", 5, 6, Role.LEARNER, "");
    assertThat(voters(old, joined, learner)).containsExactly("n1");
    assertThat(voters(old.withRole(Role.LEAVING), joined, learner)).containsExactly("n1");
    assertThat(voters(joined, learner)).containsExactly("n2");
  }

  @Test
  void joinedVotersThatAgreeOverruleTheFounder() {
    Map<String, String> heard = Map.of("n1", "a", "n2", "b", "n3", "b");
    assertThat(afterTwoJoined("n1", heard, "")).isEqualTo(Kind.DIVERGED);
    assertThat(afterTwoJoined("n2", heard, "")).isEqualTo(Kind.ALIKE);
  }

  @Test
  void joinedVotersThatDisagreeYieldToTheFounder() {
    Map<String, String> heard = Map.of("n1", "a", "n2", "b", "n3", "c");
    assertThat(afterTwoJoined("n1", heard, "")).isEqualTo(Kind.ALIKE);
    assertThat(afterTwoJoined("n2", heard, "")).isEqualTo(Kind.DIVERGED);
  }

  @Test
  void joinedVoterIsWaitedForUnlessItHasStopped() {
    Map<String, String> heard = Map.of("n1", "a", "n2", "b");
    assertThat(afterTwoJoined("n2", heard, "")).isEqualTo(Kind.OPEN);
    assertThat(afterTwoJoined("n2", heard, "it is condemned")).isEqualTo(Kind.DIVERGED);
  }

  @Test
  void joinedMemberSharesTheVoteOfItsNewSqlite(@TempDir Path directory) throws IOException {
    StateOrigin origin = new StateOrigin(directory.resolve("origin"), "n2");
    origin.runsWith("3.54.1");
    origin.copiedFrom(StateOrigin.JOINED);

    origin.runsWith("3.55.0");

    assertThat(origin.read()).isEqualTo("SQLite 3.55.0");
  }

  /** Judges among the founder n1, and the voters n2 and n3 that were never compared. */
  private static Kind afterTwoJoined(String self, Map<String, String> heard, String faultOfN3) {
    Map<String, MemberReports> reports = new HashMap<>();
    List<ClusterMember> listed = new ArrayList<>();
    for (String id : List.of("n1", "n2", "n3")) {
      Map<String, String> status =
          Map.of(
              StateOrigin.STATUS_KEY,
              id.equals("n1") ? id : StateOrigin.JOINED,
              "checkpoint.reports",
              heard.containsKey(id) ? "7=" + heard.get(id) : "",
              "fault",
              id.equals("n3") ? faultOfN3 : "");
      reports.put(id, MemberReports.of(id, status));
      listed.add(new ClusterMember(id, id, 1, 2, Role.VOTER, ""));
    }
    return DivergenceVerdict.judge(
            7,
            self,
            heard,
            id -> reports.get(id).origin(),
            listed,
            id -> reports.get(id).yieldsAt(7),
            3)
        .kind();
  }

  private static Set<String> voters(ClusterMember... members) {
    return DivergenceVerdict.voters(List.of(members), "n2"::equals);
  }

  private static Kind votersFirst(
      String self, Set<String> voters, int members, Map<String, String> heard) {
    return DivergenceVerdict.votersFirst(7, self, heard, id -> id, voters, members).kind();
  }

  private static Kind withCopyOfN2(Map<String, String> heard) {
    return DivergenceVerdict.of(7, "n1", heard, id -> id.equals("n3") ? "n2" : id, 3).kind();
  }

  private static DivergenceVerdict of(int members, Map<String, String> heard) {
    return DivergenceVerdict.of(7, "n1", heard, member -> member, members);
  }

  @Test
  void upgradedMembersDoNotOverruleTheOneThatAnswered(@TempDir Path directory) throws IOException {
    Map<String, String> origins = new HashMap<>();
    for (String id : List.of("n1", "n2", "n3")) {
      StateOrigin origin =
          new StateOrigin(Files.createDirectory(directory.resolve(id)).resolve("origin"), id);
      origin.runsWith("3.54.1");
      origin.runsWith(id.equals("n1") ? "3.54.1" : "3.55.0");
      origins.put(id, origin.read());
    }

    assertThat(
            DivergenceVerdict.of(7, "n1", Map.of("n1", "a", "n2", "b", "n3", "b"), origins::get, 3)
                .kind())
        .isEqualTo(Kind.NO_MAJORITY);
    assertThat(
            DivergenceVerdict.of(7, "n3", Map.of("n1", "a", "n2", "a", "n3", "b"), origins::get, 3)
                .kind())
        .isEqualTo(Kind.DIVERGED);
  }
}
