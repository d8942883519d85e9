package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
        applying.submit(() -> {
          lock.lockForApply();
          lock.unlock();
        });

    interrupted.await();
    lock.setRunning(null);
    assertThat(waited[0]).isEqualTo(waited[1]).isPositive();
    lock.unlock();
    applied.get();
  }

  @ParameterizedTest(name = "the applying thread: {0}")
  @ValueSource(booleans = {true, false})
  void othersWaitForAReservationWhileItsOwnerGoesOn(boolean applies) throws Exception {
    WriterLease reservation = new WriterLease(TimeUnit.HOURS.toNanos(1));
    lock.lock();
    lock.reserve(reservation);
    lock.unlock();
    Thread thread = applying.submit(Thread::currentThread).get();
    Future<?> other =
        applying.submit(() -> {
          if (applies) {
            lock.lockForApply();
          } else {
            lock.lockForSteps(null);
          }
          lock.unlock();
        });
    while (!other.isDone() && thread.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }

    lock.lockForSteps(reservation);
    lock.unlock();

    assertThat(other).isNotDone();
    reservation.end();
    other.get();
  }
}
