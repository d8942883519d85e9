package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When a cluster agrees on a newer format. */
final class FormatPlanTest {
  private static final List<ClusterMember> MEMBERS =
      List.of(member("n1", Role.VOTER), member("n2", Role.LEARNER), member("n3", Role.LEAVING));

  private static ClusterMember member(String id, Role role) {
    return new ClusterMember(id, "db", 1, 2, role, "");
  }

  @Test
  void formatThatAllReadIsAgreedOn() {
    FormatPlan plan = FormatPlan.of(1, 2, MEMBERS, Map.of("n1", 2, "n2", 2, "n3", 2));

    assertThat(plan).isEqualTo(new FormatPlan(2, List.of()));
  }

  @Test
  void whoeverReadsAnOlderOneHoldsItBackWhateverItsRole() {
    assertThat(FormatPlan.of(1, 2, MEMBERS, Map.of("n1", 2, "n2", 1, "n3", 2)))
        .isEqualTo(new FormatPlan(1, List.of("n2 reads up to format 1")));
    assertThat(FormatPlan.of(1, 2, MEMBERS, Map.of("n1", 2, "n2", 2, "n3", 1)))
        .isEqualTo(new FormatPlan(1, List.of("n3 reads up to format 1")));
  }

  @Test
  void memberThatDoesNotAnswerHoldsItBack() {
    assertThat(FormatPlan.of(1, 2, MEMBERS, Map.of("n1", 2, "n3", 2)))
        .isEqualTo(new FormatPlan(1, List.of("n2 does not answer")));
  }

  @Test
  void oneThatAllReadIsTakenBeforeTheNewest() {
    assertThat(FormatPlan.of(1, 4, MEMBERS, Map.of("n1", 4, "n2", 3, "n3", 4)))
        .isEqualTo(new FormatPlan(3, List.of("n2 reads up to format 3")));
  }

  @Test
  void itNeverGoesDown() {
    assertThat(FormatPlan.of(3, 4, MEMBERS, Map.of("n1", 4, "n2", 2, "n3", 4)).format())
        .isEqualTo(3);
    assertThat(FormatPlan.of(2, 1, MEMBERS, Map.of("n1", 1, "n2", 1, "n3", 1)).format())
        .isEqualTo(2);
  }

  @Test
  void clusterWithoutAListAgreesOnNothing() {
    assertThat(FormatPlan.of(1, 2, List.of(), Map.of("n1", 2)).format()).isEqualTo(1);
  }
}
