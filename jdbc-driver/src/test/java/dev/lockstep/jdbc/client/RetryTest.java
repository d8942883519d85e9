package dev.lockstep.jdbc.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.StatementCall;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RetryTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final int FAILOVER_MILLIS = 50;

  private final Retry retry = new Retry(new Inquiry(new ClientMessage.Ping()), FAILOVER_MILLIS, 0);

  private boolean isOver() {
    return retry.searchDeadline() - System.nanoTime() <= 0;
  }

  /** A statement that waits for a lock may take hours before its leader is lost. */
  @Test
  void aStatementThatTookLongHasTheWholeTimeWhenItsNodeIsLost() {
    retry.searchDeadline();
    await().atMost(PATIENCE).until(this::isOver);

    retry.failed(new IOException("lost"));

    assertThat(isOver()).isFalse();
  }

  @Test
  void queryThatWaitedAtANodeHasTheWholeTimeForItsNextFailover() {
    ExecutionRequest request =
        new ExecutionRequest(
            false,
            Expectation.ROWS,
            GeneratedKeys.NONE,
            0,
            0,
            0,
            List.of(new StatementCall("select 1 from job wait ? seconds")));
    Retry waiting =
        new Retry(new AutocommitExecute(new ClientState(null), request, null), FAILOVER_MILLIS, 0);
    waiting.failed(new IOException("lost"));
    long deadline = waiting.searchDeadline();
    await().atMost(PATIENCE).until(() -> System.nanoTime() - deadline > 0);

    waiting.attemptEnded(1_000);
    assertThat(waiting.searchDeadline()).isEqualTo(deadline);

    waiting.attemptEnded(Duration.ofMinutes(1).toNanos());
    assertThat(waiting.searchDeadline() - deadline).isPositive();
  }

  @Test
  void furtherFailuresDoNotProlongTheTime() {
    retry.failed(new IOException("lost"));
    long deadline = retry.searchDeadline();
    retry.failed(new IOException("lost again"));
    assertThat(retry.searchDeadline()).isEqualTo(deadline);
  }
}
