package dev.lockstep.web.hrana;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LostPragmasTest {
  @Test
  void lossIsForgottenSomeTimeAfterTheLastCreate() {
    long retention = LostPragmas.RETENTION.toNanos();
    LostPragmas lost = new LostPragmas();
    lost.recordSetting("stream", "ann", false);
    lost.recordEnd("stream", 0);
    lost.recordCreate("ann", retention);
    lost.recordCreate("bob", retention);

    lost.expire(2 * retention);
    assertThat(lost.affects("ann")).isTrue();
    assertThat(lost.affects("bob")).isFalse();

    lost.expire(2 * retention + 1);
    assertThat(lost.affects("ann")).isFalse();
  }
}
