package dev.lockstep.jdbc.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NodeFinderTest {
  private static final IOException SILENT = new SocketTimeoutException("no answer");

  private static IOException refused(String sqlState) {
    return new HandshakeRefusedException(
        new NodeAddress("db", 7400), new Failure(FailureKind.UNAVAILABLE, sqlState, "not yet"));
  }

  @Test
  void nodesThatJoinDoNotSpeakForTheLeader() {
    assertThat(NodeFinder.mayPass(List.of(SILENT, refused("57P03"), refused("57P03")))).isTrue();
  }

  @Test
  void nodesThatDoNotServeYetAreAwaited() {
    assertThat(NodeFinder.mayPass(List.of(refused("57P03"), refused("57P03")))).isTrue();
  }

  @Test
  void whatAllSayCounts() {
    assertThat(NodeFinder.mayPass(List.of(SILENT, SILENT))).isFalse();

    assertThat(NodeFinder.mayPass(List.of(SILENT, refused("3D000")))).isFalse();
  }
}
