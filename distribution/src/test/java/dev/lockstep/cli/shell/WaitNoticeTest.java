package dev.lockstep.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Who waits for a connection is told, and nobody else. */
final class WaitNoticeTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final ByteArrayOutputStream text = new ByteArrayOutputStream();
  private final PrintStream err = new PrintStream(text, true, StandardCharsets.UTF_8);

  @Test
  void longWaitIsTold() {
    try (WaitNotice notice = new WaitNotice(err, 1, TimeUnit.MILLISECONDS)) {
      assertThat(notice).isNotNull();
      await()
          .atMost(PATIENCE)
          .until(() ->
              text.toString(StandardCharsets.UTF_8).contains("no node accepts the connection yet"));
    }
  }

  @Test
  void shortWaitIsNot() {
    new WaitNotice(err, 1, TimeUnit.DAYS).close();

    assertThat(text.toString(StandardCharsets.UTF_8)).isEmpty();
  }
}
