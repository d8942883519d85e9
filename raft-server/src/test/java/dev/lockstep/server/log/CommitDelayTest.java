package dev.lockstep.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitDelayTest {
  @Test
  void noneWhereRequestsHaveHardlyQueued() {
    assertThat(CommitDelay.after(100_000, 30)).isEqualTo(CommitDelay.NONE);
  }

  @Test
  void growsWithTheQueuesUpToFourMilliseconds() {
    assertThat(CommitDelay.after(300_000, 7)).isEqualTo(new CommitDelay(7, 2_400_000));
    assertThat(CommitDelay.after(60_000_000_000L, 7)).isEqualTo(new CommitDelay(7, 4_000_000));
  }
}
