package dev.lockstep.jdbc.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.StatementCall;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RetryTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private static final int FAILOVER_MILLIS = 50;

  private final Retry retry =
      new Retry(new IdempotentRequest(new ClientMessage.Ping()), FAILOVER_MILLIS, 0);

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
    Retry waiting = waitingQueryAfterAFailure();
    long deadline = waiting.searchDeadline();
    await().atMost(PATIENCE).until(() -> System.nanoTime() - deadline > 0);

    waiting.attemptEnded(1_000);
    assertThat(waiting.searchDeadline()).isEqualTo(deadline);

    waiting.attemptEnded(Duration.ofMinutes(1).toNanos());
    assertThat(waiting.searchDeadline() - deadline).isPositive();
  }

  @Test
  void waitingQueryWhoseAttemptsKeepFailingSlowlyRunsOutOfTime() {
    Retry waiting = waitingQueryAfterAFailure();
    for (int i = 0; i < 10; i++) {
      assertThat(restartsTimeout(waiting, Duration.ofSeconds(6))).isTrue();
    }
    assertThat(restartsTimeout(waiting, Duration.ofSeconds(6))).isFalse();
  }

  @Test
  void longWaitsSurviveManyFailovers() {
    Retry waiting = waitingQueryAfterAFailure();
    for (int i = 0; i < 30; i++) {
      assertThat(restartsTimeout(waiting, Duration.ofMinutes(2))).isTrue();
      assertThat(restartsTimeout(waiting, Duration.ofSeconds(6))).isTrue();
    }
  }

  @Test
  void waitInQuotesOrCommentsIsNoClause() {
    assertThat(
            List.of(
                "SELECT 'please wait 5 minutes'",
                "SELECT 'it''s a wait 5 minutes'",
                "SELECT 1 -- wait 5 minutes",
                "SELECT /* wait 5 minutes */ 1",
                "SELECT 1 AS \"wait 5 minutes\"",
                "SELECT 1 AS [wait 5 minutes]",
                "SELECT 1 AS `wait 5 minutes`",
                "SELECT wait AS seconds FROM job"))
        .noneMatch(sql -> request(sql).hasWaitClause());
    assertThat(
            List.of(
                "SELECT '--' WAIT 0.5 SECONDS",
                "SELECT 1 -- it's\nWAIT :n HOURS FOR CHANGE",
                "SELECT 1 WAIT /* at most */ ?1 MINUTE"))
        .allMatch(sql -> request(sql).hasWaitClause());
  }

  private static boolean restartsTimeout(Retry waiting, Duration attempt) {
    long deadline = waiting.searchDeadline();
    long now = System.nanoTime();
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> System.nanoTime() != now);
    waiting.attemptEnded(attempt.toNanos());
    return waiting.searchDeadline() != deadline;
  }

  private static Retry waitingQueryAfterAFailure() {
    ExecutionRequest request = request("select 1 from job wait ? seconds");
    ClientState state = new ClientState(null, () -> false);
    Retry waiting =
        new Retry(new AutocommitExecute(state, request, null, HeldLocks.NONE), FAILOVER_MILLIS, 0);
    waiting.failed(new IOException("lost"));
    return waiting;
  }

  private static ExecutionRequest request(String sql) {
    return new ExecutionRequest(
        false, Expectation.ROWS, GeneratedKeys.NONE, 0, 0, 0, List.of(new StatementCall(sql)));
  }

  @Test
  void furtherFailuresDoNotProlongTheTime() {
    retry.failed(new IOException("lost"));
    long deadline = retry.searchDeadline();
    retry.failed(new IOException("lost again"));
    assertThat(retry.searchDeadline()).isEqualTo(deadline);
  }
}
