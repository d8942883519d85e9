package dev.lockstep.server.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DivergenceDetectorTest {
  @Test
  void aPassOverUnchangedContentDoesNotDisturbAnOpenTransaction() {
    assertThat(DivergenceDetector.yields(false, 1, 10_000)).isTrue();
    assertThat(DivergenceDetector.yields(false, 0, 10_000)).isFalse();
  }

  @Test
  void openTransactionsKeepNeitherNewWritesFromBeingComparedNorAPassFromGoingOn() {
    assertThat(DivergenceDetector.yields(true, 1, 10_000)).isFalse();
    assertThat(DivergenceDetector.yields(false, 1, DivergenceDetector.YIELDS_MILLIS_MAX)).isFalse();
  }
}
