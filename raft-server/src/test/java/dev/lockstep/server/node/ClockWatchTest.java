package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ClockWatchTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** After the start, when it may be elected next; and after a pause of its machine. */
  @Test
  void doubtfulClockIsComparedAtOnceAlsoByAFollower() {
    assertThat(ClockWatch.isDue(false, true, SECOND)).isTrue();
    assertThat(ClockWatch.isDue(true, true, SECOND)).isTrue();
  }

  @Test
  void goodClockIsComparedNowAndThenAndMoreOftenByTheLeader() {
    assertThat(ClockWatch.isDue(true, false, SECOND)).isFalse();
    assertThat(ClockWatch.isDue(true, false, 5 * SECOND)).isTrue();
    assertThat(ClockWatch.isDue(false, false, 5 * SECOND)).isFalse();
    assertThat(ClockWatch.isDue(false, false, 60 * SECOND)).isTrue();
  }
}
