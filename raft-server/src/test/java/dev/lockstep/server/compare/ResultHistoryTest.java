package dev.lockstep.server.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.command.Digest;
import dev.lockstep.server.state.AppliedState;
import org.junit.jupiter.api.Test;

final class ResultHistoryTest {
  private final ResultHistory history = new ResultHistory();

  @Test
  void keepsTheLatestCommands() {
    int last = 2 * (ResultHistory.COMMANDS_MAX + 100);
    for (int index = 2; index <= last; index += 2) {
      history.add(state(index));
    }

    assertThat(history.digests()).hasSize(ResultHistory.COMMANDS_MAX);
    assertThat(history.digestAt(200)).isEmpty();
    assertThat(history.digestAt(203)).isEmpty();
    assertThat(history.digestAt(last + 2)).isEmpty();
    for (int index = 202; index <= last; index += 2) {
      assertThat(history.digestAt(index)).contains(state(index).digest());
    }
    assertThat(history.termFrom(200)).isZero();
    assertThat(history.termFrom(299)).isEqualTo(3);
  }

  @Test
  void beginsAnewAfterASnapshotButNotWhenTheFileIsReadAgain() {
    history.continueAt(state(1));
    history.add(state(2));

    history.continueAt(state(2));
    assertThat(history.digests()).containsOnlyKeys(1L, 2L);

    history.continueAt(state(9));
    assertThat(history.digests()).containsOnlyKeys(9L);
  }

  private static AppliedState state(long index) {
    return new AppliedState(index, index / 100, 0, new Digest(index, -index));
  }
}
