package dev.lockstep.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Who guesses waits. */
final class LoginDelaysTest {
  private static final String HOST = "192.0.2.1";

  private final LoginDelays delays = new LoginDelays();

  @Test
  void withdrawingAFailureLeavesTheOthers() {
    LoginDelays counted = new LoginDelays();
    counted.failed("here", "ann", 0);
    counted.failed("here", "ann", 0);

    counted.withdrawFailure("here", "ann");
    assertThat(counted.begin("here", "ann", 0)).isPositive();

    counted.withdrawFailure("here", "ann");
    assertThat(counted.begin("here", "ann", 0)).isZero();
  }

  @Test
  void attemptsAfterAWrongPasswordWaitOneAfterAnother() {
    assertThat(delays.begin(HOST, "ann", 0)).isZero();
    delays.failed(HOST, "ann", 0);

    assertThat(delays.begin(HOST, "ann", 0)).isEqualTo(50);
    assertThat(delays.begin(HOST, "ann", 0)).isEqualTo(100);
    assertThat(delays.begin(HOST, "bob", 0)).isZero();
  }

  @Test
  void ofManyAttemptsThatBeganTogetherOnlyTheFirstFewCount() {
    int before = delays.failures(HOST, "ann");
    for (int i = 0; i < 5; i++) {
      assertThat(delays.hasFailedTooOften(HOST, "ann", before)).isFalse();
      delays.failed(HOST, "ann", 0);
    }

    assertThat(delays.hasFailedTooOften(HOST, "ann", before)).isTrue();
    assertThat(delays.hasFailedTooOften(HOST, "bob", 0)).isFalse();
    // Whoever comes now has waited.
    assertThat(delays.hasFailedTooOften(HOST, "ann", delays.failures(HOST, "ann"))).isFalse();
  }

  @Test
  void tryingOtherNamesMakesNoneForgotten() {
    for (int i = 0; i < 3; i++) {
      delays.failed(HOST, "ann", 0);
    }
    for (int i = 0; i < 30_000; i++) {
      delays.failed(HOST, "name" + i, 0);
    }

    assertThat(delays.begin(HOST, "ann", 0)).isEqualTo(200);
    assertThat(delays.size()).isLessThanOrEqualTo(10_000);
  }

  @Test
  void whoeverFailedLongAgoMakesRoomFirst() {
    long later = TimeUnit.MINUTES.toNanos(2);
    for (int i = 0; i < 10_000; i++) {
      delays.failed(HOST, "name" + i, 0);
      delays.failed(HOST, "name" + i, 0);
    }
    delays.failed(HOST, "ann", later);

    assertThat(delays.size()).isEqualTo(1);
  }
}
