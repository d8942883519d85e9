package dev.lockstep.server.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.share.NodeShares;
import dev.lockstep.server.share.Resource;
import dev.lockstep.server.share.Share;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkersTest {
  private static final int QUEUE_MAX = 3;

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final AtomicLong nanos = new AtomicLong();
  private final Workers workers = new Workers(1, 1, QUEUE_MAX, timer, Share.whole());
  private final Workers oneQuick = new Workers(1, 4, 1_000, timer, Share.whole(), nanos::get);

  @AfterEach
  void close() {
    workers.close(0);
    oneQuick.close(0);
    timer.shutdownNow();
  }

  @Test
  void slowTasksUseAnotherDatabasesThreadsOnlyOnceThoseAreFree() throws Exception {
    NodeShares node = new NodeShares();
    Share other = node.open().of(Resource.WORKERS);
    Workers own = new Workers(8, 8, 10, timer, node.open().of(Resource.WORKERS));
    CountDownLatch end = new CountDownLatch(1);
    try {
      other.set(5);
      for (int i = 0; i < 8; i++) {
        own.execute(() -> awaitUninterruptibly(end));
      }
      Awaitility.await().until(() -> own.active() == 3);

      other.set(0);
      Awaitility.await().until(() -> own.active() == 6);
      assertThat(other.limit(8)).isEqualTo(2);
    } finally {
      end.countDown();
      own.close(0);
    }
  }

  @Test
  void quickTasksRunOnOneThread() throws Exception {
    CountDownLatch queued = new CountDownLatch(1);
    CountDownLatch done = new CountDownLatch(100);
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    for (int i = 0; i < 100; i++) {
      oneQuick.execute(() -> {
        threads.add(Thread.currentThread());
        awaitUninterruptibly(queued);
        done.countDown();
      });
    }
    assertThat(oneQuick.hasBacklog()).isTrue();

    queued.countDown();

    assertThat(done.await(1, TimeUnit.MINUTES)).isTrue();
    assertThat(threads).hasSize(1);
    assertThat(oneQuick.hasBacklog()).isFalse();
  }

  @Test
  void taskThatTurnsOutSlowIsPassedThoughNoOtherComes() throws Exception {
    CountDownLatch began = new CountDownLatch(1);
    CountDownLatch passed = new CountDownLatch(1);
    oneQuick.execute(() -> {
      began.countDown();
      awaitUninterruptibly(passed);
    });
    began.await();
    oneQuick.execute(passed::countDown);
    assertThat(oneQuick.queued()).isOne();

    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(1));

    assertThat(passed.await(1, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void afterASlowTaskTheNextOnesRunSideBySide() throws Exception {
    CountDownLatch queued = new CountDownLatch(1);
    CountDownLatch both = new CountDownLatch(2);
    timer.shutdownNow();
    oneQuick.execute(() -> {
      awaitUninterruptibly(queued);
      nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(1));
    });
    oneQuick.execute(() -> meet(both));
    oneQuick.execute(() -> meet(both));

    queued.countDown();

    assertThat(both.await(1, TimeUnit.MINUTES)).isTrue();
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
    workers.execute(() -> {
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
    Workers several = new Workers(1, threads, 0, timer, Share.whole());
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
