package dev.lockstep.server.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class LeaderWaitTest {
  @Test
  void interruptEndsTheWait() {
    AtomicInteger attempts = new AtomicInteger();
    LeaderWait.Call<Void, RuntimeException> call =
        () -> {
          attempts.incrementAndGet();
          Thread.currentThread().interrupt();
          throw new LeaderCall.NoLeaderException("no leader");
        };
    try {
      assertThatThrownBy(() -> LeaderWait.repeat(call)).hasMessage("no leader");
      assertThat(attempts).hasValue(1);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }
}
