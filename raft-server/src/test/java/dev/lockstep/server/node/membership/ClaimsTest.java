package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.History;
import dev.lockstep.server.node.directory.Identity;
import dev.lockstep.server.node.membership.Claims.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClaimsTest {
  private static final History LIVING = History.founded("living", 100);

  private static Verdict verdict(History own, String leader, String listedIncarnation) {
    ClusterMember row =
        new ClusterMember("n1", "db1", 7410, 7400, ClusterMember.Role.VOTER, listedIncarnation);
    return Claims.verdict(
        new Identity("shop", "n1", own, "disk", false, false, false),
        new AdminResponse.Members("shop", "living", "shop", 9, leader, true, List.of(row), LIVING));
  }

  @Test
  void youngerFounderYieldsToTheClusterThatKnewItsFormerDisk() {
    assertThat(verdict(History.founded("own", 200), "n2", "lost")).isEqualTo(Verdict.YIELD);
  }

  @Test
  void dataThatMayBeOlderStaysWhereItIs() {
    assertThat(verdict(History.founded("own", 50), "n2", "other")).isEqualTo(Verdict.STOP);
    assertThat(verdict(History.of("own"), "n2", "other")).isEqualTo(Verdict.STOP);
  }

  @Test
  void claimNeedsALeaderAndAnotherDisk() {
    History own = History.founded("own", 200);

    assertThat(verdict(own, "", "lost")).isEqualTo(Verdict.NONE);
    assertThat(verdict(own, "n2", "")).isEqualTo(Verdict.NONE);
    assertThat(verdict(own, "n2", "disk")).isEqualTo(Verdict.NONE);
  }

  @Test
  void ancestorDoesNotStopANewClusterIntoWhichItWasRestored() {
    History filled = History.founded("own", 200).withAncestor(LIVING, 7, true);

    assertThat(verdict(filled, "n2", "old")).isEqualTo(Verdict.NONE);
  }

  @Test
  void ancestorDoesNotStopItsDescendants() {
    assertThat(verdict(LIVING.restored("own", 200, 7, false), "n2", "old")).isEqualTo(Verdict.NONE);
    assertThat(verdict(LIVING.recovered("own", 200), "n2", "old")).isEqualTo(Verdict.NONE);
  }
}
