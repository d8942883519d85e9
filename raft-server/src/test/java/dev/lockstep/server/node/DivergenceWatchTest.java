package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DivergenceWatchTest {
  @Test
  void aPassOverUnchangedContentDoesNotDisturbAnOpenTransaction() {
    assertThat(DivergenceWatch.yields(false, 1, 10_000)).isTrue();
    assertThat(DivergenceWatch.yields(false, 0, 10_000)).isFalse();
  }

  @Test
  void openTransactionsKeepNeitherNewWritesFromBeingComparedNorAPassFromGoingOn() {
    assertThat(DivergenceWatch.yields(true, 1, 10_000)).isFalse();
    assertThat(DivergenceWatch.yields(false, 1, DivergenceWatch.YIELDS_MILLIS_MAX)).isFalse();
  }
}
