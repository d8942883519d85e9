package dev.lockstep.server.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.sequence.KeyCounter.Block;
import dev.lockstep.server.sequence.KeyCounter.Demand;
import dev.lockstep.server.sequence.KeyCounter.Reservation;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class KeyCounterTest {
  private final KeyCounter counter = new KeyCounter();

  /** The table's counter in the log. */
  private long stored;

  private long nanoTime;
  private int reservations;

  @Test
  void busyTableNeedsFewReservationsAndLeavesNoGap() {
    for (long key = 1; key <= 10_000; key++) {
      assertThat(draw(0)).isEqualTo(key);
    }

    assertThat(reservations).isLessThan(50);
    assertThat(stored).isLessThanOrEqualTo(10_000 + KeyCounter.SPARE_MAX);
  }

  @Test
  void quietTableGetsNoSpareKeys() {
    for (int i = 0; i < 100; i++) {
      nanoTime += TimeUnit.SECONDS.toNanos(2);
      draw(0);
    }

    assertThat(stored).isEqualTo(100);
  }

  @Test
  void demandsThatWaitShareTheNextReservation() {
    demand(1, 0);
    Reservation first = counter.nextReservation(nanoTime);
    Demand second = demand(2, 0);
    Demand third = demand(1, 10);
    assertThat(counter.nextReservation(nanoTime)).isNull();

    apply(first);
    apply(counter.nextReservation(nanoTime));

    assertThat(second.outcome().join().first()).isEqualTo(11);
    assertThat(third.outcome().join().first()).isEqualTo(13);
  }

  @Test
  void spareKeysSkipAStoredKeyAndEndWhenTheCounterMoves() {
    while (counter.block().isEmpty()) {
      draw(0);
    }
    Block spare = counter.block();

    counter.correct(spare.last(), spare.taken() + 5);
    assertThat(draw(0)).isEqualTo(spare.taken() + 6);

    stored++;
    counter.correct(spare.last(), null);
    assertThat(draw(0)).isEqualTo(spare.last() + 2);
  }

  private long draw(long floor) {
    long spare = counter.take(1, floor, nanoTime);
    if (spare > 0) {
      return spare;
    }
    Demand demand = demand(1, floor);
    apply(counter.nextReservation(nanoTime));
    return demand.outcome().join().first();
  }

  private Demand demand(long count, long floor) {
    Demand demand = new Demand(count, floor, new CompletableFuture<>());
    counter.await(demand);
    return demand;
  }

  private void apply(Reservation reservation) {
    reservations++;
    stored = Math.max(stored, reservation.floor()) + reservation.count();
    counter.reserved(reservation, stored, nanoTime);
  }
}
