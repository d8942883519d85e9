package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class WriterLockTest {
  private final ExecutorService applying = Executors.newSingleThreadExecutor();
  private final WriterLock lock = new WriterLock();

  @AfterEach
  void close() {
    applying.shutdownNow();
  }

  @Test
  void workIsInterruptedWhenItSaysThatOthersHaveWaitedEnough() throws Exception {
    CountDownLatch interrupted = new CountDownLatch(1);
    long[] waited = new long[2];
    lock.lock();
    lock.setRunning(
        new WriterLock.Interruptible() {
          @Override
          public boolean isOver(long allNanos, long nanos) {
            waited[0] = allNanos;
            waited[1] += nanos;
            return allNanos > nanos;
          }

          @Override
          public void interrupt() {
            interrupted.countDown();
          }
        });
    Future<?> applied =
        applying.submit(
            () -> {
              lock.lockForApply();
              lock.unlock();
            });

    interrupted.await();
    lock.setRunning(null);
    assertThat(waited[0]).isEqualTo(waited[1]).isPositive();
    lock.unlock();
    applied.get();
  }
}
