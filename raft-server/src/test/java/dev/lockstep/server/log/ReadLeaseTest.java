package dev.lockstep.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ReadLeaseTest {
  private long nanos;
  private long wallMillis;
  private final ReadLease lease = new ReadLease(() -> nanos, () -> wallMillis);

  private void pass(long millis) {
    nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    wallMillis += millis;
  }

  @Test
  void countsFromTheQuestionAndNotFromTheAnswer() {
    ReadLease.HeartbeatRound question = lease.beginRound(1);
    pass(ReadLease.MILLIS - 1);
    assertThat(lease.holds(1)).isFalse();

    lease.confirm(question);
    assertThat(lease.holds(1)).isTrue();
    assertThat(lease.holds(2)).isFalse();

    pass(1);
    assertThat(lease.holds(1)).isFalse();
  }

  @Test
  void isRenewedOnceWhenHalfOfItIsOver() {
    lease.confirm(lease.beginRound(1));
    assertThat(lease.takeRenewal()).isFalse();

    pass(ReadLease.MILLIS / 2);

    assertThat(lease.takeRenewal()).isTrue();
    assertThat(lease.takeRenewal()).isFalse();
  }

  @Test
  void leaderThatHasResignedGetsNoneInItsTerm() {
    lease.confirm(lease.beginRound(1));

    lease.resign(1);
    pass(1);
    lease.confirm(lease.beginRound(1));
    assertThat(lease.holds(1)).isFalse();

    lease.confirm(lease.beginRound(2));
    assertThat(lease.holds(2)).isTrue();
  }

  @Test
  void answersOfFormerMembersGiveNone() {
    lease.confirm(lease.beginRound(1));

    lease.membersChanging();
    ReadLease.HeartbeatRound meanwhile = lease.beginRound(1);
    lease.confirm(meanwhile);
    assertThat(lease.holds(1)).isFalse();

    lease.membersChanged();
    lease.confirm(meanwhile);
    assertThat(lease.holds(1)).isFalse();

    lease.confirm(lease.beginRound(1));
    assertThat(lease.holds(1)).isTrue();
  }
}
