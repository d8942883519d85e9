package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ApplyThrottleTest {
  private long now;
  private final ApplyThrottle pace = new ApplyThrottle(() -> now, nanos -> now += nanos);

  @Test
  void followerThatNobodyReadsKeepsItsBatchesApart() {
    assertThat(pause(true, false)).isZero();
    now += 1_000;
    assertThat(pause(true, false)).isEqualTo(ApplyThrottle.APART_NANOS - 1_000);
    now += ApplyThrottle.APART_NANOS;
    assertThat(pause(true, false)).isZero();
  }

  @Test
  void memberThatFollowsNobodyNeverWaits() {
    pause(false, false);
    assertThat(pause(false, false)).isZero();
  }

  @Test
  void readEndsThePausesForAWhile() {
    pause(true, false);
    assertThat(pause(true, true)).isZero();
    assertThat(pause(true, false)).isZero();
    now += ApplyThrottle.READ_NANOS + 1;
    pause(true, false);
    assertThat(pause(true, false)).isPositive();
  }

  private long pause(boolean follows, boolean read) {
    long before = now;
    pace.await(follows, read);
    return now - before;
  }
}
