package dev.lockstep.server.log;

import static org.awaitility.Awaitility.await;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class RepeatedTaskTest {
  @Test
  void aTaskThatFailsIsTriedAgain() {
    ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    AtomicInteger runs = new AtomicInteger();
    try {
      RepeatedTask.schedule(
          timer,
          1,
          "a test",
          () -> {
            switch (runs.incrementAndGet()) {
              case 1 -> throw new IllegalStateException("for a test");
              case 2 -> throw new OutOfMemoryError("for a test");
              default -> {}
            }
          });

      await().until(() -> runs.get() > 3);
    } finally {
      timer.shutdownNow();
    }
  }
}
