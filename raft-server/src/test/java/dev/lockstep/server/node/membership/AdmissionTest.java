package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.History;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AdmissionTest {
  private static final History FIRST = History.founded("first", 1);

  private static AdminResponse.Members said(History history, String leader) {
    return new AdminResponse.Members(
        "shop", history.clusterId(), "shop", 9, leader, true, List.of(), history);
  }

  @Test
  void nodeJoinsNeitherOfTwoLivingHistories() {
    List<AdminResponse.Members> answers =
        List.of(said(FIRST, "n1"), said(FIRST.restored("rehearsal", 2, 7, false), "n2"));

    assertThatThrownBy(() -> Admission.choose(answers))
        .hasMessageContaining("n1 and n2 lead different clusters");
  }

  @Test
  void replacedHistoryIsNotJoinedEvenIfOnlyItHasALeader() throws IOException {
    AdminResponse.Members successor = said(FIRST.recovered("next", 2), "");

    assertThat(Admission.choose(List.of(said(FIRST, "n1"), successor))).isEqualTo(successor);
  }
}
