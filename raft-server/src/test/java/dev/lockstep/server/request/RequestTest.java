package dev.lockstep.server.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
final class RequestTest {
  private static final Failure CANCELLED = Failures.statement("57014", "cancelled");

  private final Request request =
      new Request(1, new ClientMessage.Ping()) {
        @Override
        public void settled() {}
      };

  @Test
  void requestThatEndsBeforeItHasAThreadIsNotCarriedOut() {
    request.outcome().end(CANCELLED);

    assertThat(request.start()).isFalse();
    assertThat(request.given()).isEqualTo(CANCELLED);
  }

  @Test
  void endWakesTheCallAndLeavesTheAnswerToIt() {
    CompletableFuture<String> event = new CompletableFuture<>();
    request.start();
    CompletableFuture.runAsync(() -> {
      await().forever().until(() -> event.getNumberOfDependents() > 0);
      request.outcome().end(CANCELLED);
    });

    assertThatThrownBy(() -> request.await(event)).hasMessage("cancelled");

    assertThat(event.complete("a reader")).isFalse();
    assertThat(request.given()).isNull();
  }

  @Test
  void whatWasGivenBeforeTheEndReachesTheCallThatMustReleaseIt() throws Exception {
    request.start();
    request.outcome().end(CANCELLED);

    assertThat(request.await(CompletableFuture.completedFuture("a reader"))).isEqualTo("a reader");
  }

  @Test
  void requestThatHasEndedIsNeverProposed() {
    request.start();
    request.outcome().end(CANCELLED);

    assertThat(request.leave()).isEqualTo(CANCELLED);
    assertThatThrownBy(request::claim).hasMessage("cancelled");
  }

  @Test
  void workThatWasLeftIsNotInterrupted() throws Exception {
    AtomicInteger interrupts = new AtomicInteger();
    request.enter(interrupts::incrementAndGet);
    request.leave();

    request.outcome().end(CANCELLED);

    assertThat(interrupts).hasValue(0);
    assertThatThrownBy(request::check).hasMessage("cancelled");
  }
}
