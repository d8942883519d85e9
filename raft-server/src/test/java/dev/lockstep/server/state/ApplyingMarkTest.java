package dev.lockstep.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ApplyingMarkTest {
  @TempDir Path directory;

  @Test
  void secondCrashBlamesOnlyTheDatabaseThatWasRetrying() throws Exception {
    try (ApplyingMark fatal = afterCrashIn("fatal", 7);
        ApplyingMark innocent = afterCrashIn("innocent", 9)) {
      fatal.set(7);
      innocent.set(8);
      Thread retry = new Thread(() -> innocent.set(9));
      retry.start();
      await().until(() -> retry.getState() == Thread.State.TIMED_WAITING || !retry.isAlive());
      assertThat(innocent.index()).isZero();

      fatal.set(0);
      retry.join();
      assertThat(innocent.index()).isEqualTo(9);
    }
  }

  private ApplyingMark afterCrashIn(String database, long index) throws IOException {
    ApplyingMark mark = ApplyingMark.open(directory.resolve(database));
    mark.set(index);
    mark.takeOver(0);
    return mark;
  }
}
