package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.log.jraft.transport.PeerFilter;
import org.junit.jupiter.api.Test;

final class NodeSecurityTest {
  @Test
  void nodeThatAsksForLoginsLetsNobodyTakePartWithoutASecret() {
    NodeSecurity password = new NodeSecurity(null, null, new Secret("x"), true);

    assertThat(password.peerAccess(PeerFilter.ALL).secret()).isNotNull();
    assertThat(NodeSecurity.NONE.peerAccess(PeerFilter.ALL).secret()).isNull();
  }
}
