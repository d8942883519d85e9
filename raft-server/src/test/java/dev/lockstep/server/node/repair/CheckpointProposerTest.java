package dev.lockstep.server.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CheckpointProposerTest {
  @Test
  void aPassOverUnchangedContentDoesNotDisturbAnOpenTransaction() {
    assertThat(CheckpointProposer.yields(false, 1, 10_000)).isTrue();
    assertThat(CheckpointProposer.yields(false, 0, 10_000)).isFalse();
  }

  @Test
  void openTransactionsKeepNeitherNewWritesFromBeingComparedNorAPassFromGoingOn() {
    assertThat(CheckpointProposer.yields(true, 1, 10_000)).isFalse();
    assertThat(CheckpointProposer.yields(false, 1, CheckpointProposer.YIELDS_MILLIS_MAX)).isFalse();
  }
}
