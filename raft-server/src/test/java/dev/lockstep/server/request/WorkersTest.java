package dev.lockstep.server.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.log.Blocking;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkersTest {
  private static final int QUEUE_MAX = 3;

  private final Workers workers = new Workers(1, QUEUE_MAX);

  @AfterEach
  void close() {
    workers.close(0);
  }

  @Test
  void whoeverWaitsLetsTheOneRunThatItWaitsFor() throws Exception {
    CompletableFuture<String> first = new CompletableFuture<>();
    CompletableFuture<String> second = new CompletableFuture<>();
    CompletableFuture<String> done = new CompletableFuture<>();
    workers.execute(() -> done.complete(Blocking.join(first) + Blocking.join(second)));
    workers.execute(() -> first.complete("a" + Blocking.join(second)));
    workers.execute(() -> second.complete("b"));

    assertThat(done.get(1, TimeUnit.MINUTES)).isEqualTo("abb");
  }

  @Test
  void noMoreWaitThanTheQueueHolds() throws Exception {
    CountDownLatch began = new CountDownLatch(1);
    CountDownLatch end = new CountDownLatch(1);
    workers.execute(
        () -> {
          began.countDown();
          awaitUninterruptibly(end);
        });
    began.await();
    for (int i = 0; i < QUEUE_MAX; i++) {
      assertThat(workers.execute(() -> {})).isTrue();
    }
    assertThat(workers.execute(() -> {})).isFalse();
    end.countDown();
  }

  @Test
  void taskThatTakesLongKeepsNoneBehindItFromAFreeThread() throws Exception {
    int threads = 4;
    Workers several = new Workers(threads, 0);
    try {
      for (int round = 0; round < 200; round++) {
        CountDownLatch all = new CountDownLatch(threads);
        while (several.active() > 0) {
          Thread.onSpinWait();
        }
        for (int i = 0; i < threads; i++) {
          assertThat(several.execute(() -> meet(all))).isTrue();
        }
        assertThat(all.await(1, TimeUnit.MINUTES)).isTrue();
      }
    } finally {
      several.close(0);
    }
  }

  private static void meet(CountDownLatch all) {
    all.countDown();
    awaitUninterruptibly(all);
  }

  @Test
  void nothingRunsAfterTheEnd() {
    workers.close(0);
    assertThat(workers.execute(() -> {})).isFalse();
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
