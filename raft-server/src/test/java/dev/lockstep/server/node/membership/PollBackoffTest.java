package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
final class PollBackoffTest {
  private static final int BRISK = PollBackoff.FAST_POLLS;

  private final PollBackoff pace = new PollBackoff(0);
  private final AtomicInteger looks = new AtomicInteger();
  private final Thread thread =
      new Thread(() -> {
        while (pace.rest(TimeUnit.DAYS.toMillis(1))) {
          looks.incrementAndGet();
        }
      });

  private void awaitRestAfter(int count) {
    await()
        .forever()
        .until(() -> looks.get() >= count && thread.getState() == Thread.State.TIMED_WAITING);
    assertThat(looks).hasValue(count);
  }

  @Test
  void threadRestsUntilSomethingHappensAndThenLooksAFewTimes() throws Exception {
    thread.start();
    try {
      awaitRestAfter(BRISK);

      pace.leaderChanged("n2", 2);

      awaitRestAfter(BRISK + 1 + BRISK);
    } finally {
      pace.close();
      thread.join();
    }
  }
}
