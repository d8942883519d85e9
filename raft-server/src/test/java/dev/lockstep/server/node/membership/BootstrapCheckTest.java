package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BootstrapCheckTest {
  private static final List<ClusterMember> THREE =
      Stream.of("n1", "n2", "n3")
          .map(id -> new ClusterMember(id, "host-" + id, 7300, 7400, Role.VOTER, ""))
          .toList();

  @Test
  void clusterWaitsForTheOneThatMayHaveMoreThanTheRest() {
    assertThat(BootstrapCheck.obstacle(THREE, Map.of("n1", 12L, "n3", 0L)))
        .hasValueSatisfying(text ->
            assertThat(text)
                .startsWith("no leader can be elected without n2: n3 has no data yet")
                .contains("start n2")
                .doesNotContain("lockstep recover"));
  }

  @Test
  void otherReasonsForNoLeaderAreNotToldHere() {
    assertThat(BootstrapCheck.obstacle(THREE, Map.of("n1", 12L))).isEmpty();
    assertThat(BootstrapCheck.obstacle(THREE, Map.of("n1", 0L, "n3", 0L))).isEmpty();
    assertThat(BootstrapCheck.obstacle(THREE, Map.of("n1", 1L, "n3", 0L))).isEmpty();
    assertThat(BootstrapCheck.obstacle(THREE, Map.of("n1", 12L, "n3", 9L))).isEmpty();
    assertThat(BootstrapCheck.obstacle(THREE, Map.of("n1", 12L, "n2", 9L, "n3", 0L))).isEmpty();
  }
}
