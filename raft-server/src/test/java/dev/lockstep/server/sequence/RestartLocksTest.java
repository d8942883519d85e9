package dev.lockstep.server.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.sequence.RestartLocks.Answer;
import dev.lockstep.server.sequence.RestartLocks.Owner;
import org.junit.jupiter.api.Test;

final class RestartLocksTest {
  private final RestartLocks locks = new RestartLocks(() -> 100);
  private final Owner user = new Owner();
  private final Owner restarter = new Owner();
  private final Owner late = new Owner();

  @Test
  void restartWaitsForUsersAndGoesBeforeNewOnes() {
    locks.share(user, "s");
    Answer.Wait restart = (Answer.Wait) locks.takeAlone(restarter, "s");
    assertThat(locks.share(late, "s")).isInstanceOf(Answer.Wait.class);
    assertThat(locks.share(user, "s")).isInstanceOf(Answer.Granted.class);
    assertThat(locks.wasRestartedSince("s", 100)).isFalse();

    locks.close(user);

    assertThat(restart.event()).isDone();
    assertThat(locks.takeAlone(restarter, "s")).isInstanceOf(Answer.Granted.class);
    assertThat(locks.wasRestartedSince("s", 100)).isTrue();
    assertThat(locks.wasRestartedSince("s", 101)).isFalse();
  }

  @Test
  void withdrawnRestartLetsNewUsersIn() {
    locks.share(user, "s");
    locks.takeAlone(restarter, "s");
    Answer.Wait share = (Answer.Wait) locks.share(late, "s");

    locks.withdraw(restarter);

    assertThat(share.event()).isDone();
    assertThat(locks.share(late, "s")).isInstanceOf(Answer.Granted.class);
  }

  @Test
  void secondUserThatRestartsIsInADeadlock() {
    locks.share(user, "s");
    locks.share(restarter, "s");
    locks.takeAlone(restarter, "s");

    assertThat(locks.takeAlone(user, "s")).isInstanceOf(Answer.Deadlock.class);
  }

  @Test
  void ownerThatHasEndedGetsNoLock() {
    locks.close(user);
    locks.share(user, "s");

    assertThat(locks.takeAlone(restarter, "s")).isInstanceOf(Answer.Granted.class);
  }
}
