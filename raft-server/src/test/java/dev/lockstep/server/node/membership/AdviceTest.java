package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.protocol.History;
import dev.lockstep.server.node.directory.Identity;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AdviceTest {
  private static final Identity OWN =
      new Identity("shops", "n3", History.of("7d0c"), "c", false, false, false);

  private static AdminResponse.Members said(String... ids) {
    List<ClusterMember> members =
        Stream.of(ids)
            .map(id -> new ClusterMember(id, "db", 7410, 7400, Role.VOTER, "other " + id))
            .toList();
    return new AdminResponse.Members("shops", "7d0c", "shop", 9, "n1", true, members);
  }

  @Test
  void whoeverIsNoMemberAnyMoreIsToldSo() {
    assertThat(Advice.foreignData(OWN, said("n1", "n2"))).contains("n3 was removed");
  }

  @Test
  void dataOfAFormerClusterAreCalledThat() {
    assertThat(Advice.foreignData(OWN, said("n1", "n2", "n3")))
        .contains("former cluster", "may be the only copy", "lockstep recover")
        .doesNotContain("empty its");
  }
}
