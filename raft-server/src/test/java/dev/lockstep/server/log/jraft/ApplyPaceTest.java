package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ApplyPaceTest {
  private long now;
  private final ApplyPace pace = new ApplyPace(() -> now, nanos -> now += nanos);

  @Test
  void followerThatNobodyReadsKeepsItsBatchesApart() {
    assertThat(pause(true, false)).isZero();
    now += 1_000;
    assertThat(pause(true, false)).isEqualTo(ApplyPace.APART_NANOS - 1_000);
    now += ApplyPace.APART_NANOS;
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
    now += ApplyPace.READ_NANOS + 1;
    pause(true, false);
    assertThat(pause(true, false)).isPositive();
  }

  private long pause(boolean follows, boolean read) {
    long before = now;
    pace.await(follows, read);
    return now - before;
  }
}
