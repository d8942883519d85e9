package dev.lockstep.server.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.Topology;
import dev.lockstep.server.log.LogFailure;
import org.junit.jupiter.api.Test;

final class FailuresTest {
  @Test
  void whatNotAllMembersReadYetIsTriedAgainOnTheSameConnection() {
    Failure failure =
        Failures.of(
            new LogFailure(LogFailure.Kind.NOT_READABLE, "this needs format 2"), Topology.UNKNOWN);

    assertThat(failure).isEqualTo(new Failure(FailureKind.BUSY, "55000", "this needs format 2"));
  }
}
