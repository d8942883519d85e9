package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.History;
import dev.lockstep.server.state.MemberList;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LineageTest {
  private static MemberList list(long version, String... incarnations) {
    List<ClusterMember> members = new ArrayList<>();
    for (String incarnation : incarnations) {
      String id = "n" + (members.size() + 1);
      members.add(new ClusterMember(id, "db", 1, members.size() + 2, Role.VOTER, incarnation));
    }
    return new MemberList("id", version, members);
  }

  private static boolean areOne(MemberList one, MemberList other) {
    return lineage(one, "").mayInclude(lineage(other, "").own());
  }

  private static Lineage lineage(MemberList list, String historyId) {
    return new Lineage(
        () -> list, () -> new History("id", historyId, History.Beginning.FOUNDED, 0, List.of()));
  }

  @Test
  void recordedHistoriesDecideWhateverTheListsSay() {
    Lineage first = lineage(list(1, "a", "", ""), "one");

    assertThat(first.mayInclude(lineage(list(9, "x", "y"), "one").own())).isTrue();
    assertThat(first.mayInclude(lineage(list(9, "a", "y"), "two").own())).isFalse();
  }

  @Test
  void listsDecideWhileOneNodeLacksTheHistory() {
    Lineage first = lineage(list(9, "a", "b"), "one");

    assertThat(first.mayInclude(lineage(list(5, "a", ""), "").own())).isTrue();
    assertThat(first.mayInclude(lineage(list(5, "x", ""), "").own())).isFalse();
  }

  @Test
  void listsOfOneClusterShareAMemberWhoeverWasReplacedMeanwhile() {
    assertThat(areOne(list(1, "a", "", ""), list(9, "a", "b", "c"))).isTrue();
    assertThat(areOne(list(9, "a", "b", "c"), list(20, "x", "y", "c"))).isTrue();
  }

  @Test
  void aClusterThatWasFoundedAnewSharesNone() {
    assertThat(areOne(list(9, "a", "b", "c"), list(1, "x", "", ""))).isFalse();
    assertThat(areOne(list(9, "a", "b", "c"), list(9, "x", "y", "z"))).isFalse();
  }

  @Test
  void whoKnowsNothingYetMayBeOfAnyCluster() {
    assertThat(areOne(list(0, "x", "", ""), list(9, "a", "b", "c"))).isTrue();
    assertThat(areOne(list(9, "a", "b", "c"), list(0, "x", "", ""))).isTrue();
  }

  @Test
  void whatIsToldFitsIntoAGreetingWhateverTheNumberOfMembers() {
    String[] many = new String[500];
    for (int i = 0; i < many.length; i++) {
      many[i] = java.util.UUID.randomUUID().toString();
    }

    assertThat(lineage(list(1, many), many[0]).own()).hasSizeLessThanOrEqualTo(1_000);
  }
}
