package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ClockSkewMonitorTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** After the start, when it may be elected next; and after a pause of its machine. */
  @Test
  void doubtfulClockIsComparedAtOnceAlsoByAFollower() {
    assertThat(ClockSkewMonitor.isDue(false, true, SECOND)).isTrue();
    assertThat(ClockSkewMonitor.isDue(true, true, SECOND)).isTrue();
  }

  @Test
  void goodClockIsComparedNowAndThenAndMoreOftenByTheLeader() {
    assertThat(ClockSkewMonitor.isDue(true, false, SECOND)).isFalse();
    assertThat(ClockSkewMonitor.isDue(true, false, 5 * SECOND)).isTrue();
    assertThat(ClockSkewMonitor.isDue(false, false, 5 * SECOND)).isFalse();
    assertThat(ClockSkewMonitor.isDue(false, false, 60 * SECOND)).isTrue();
  }
}
