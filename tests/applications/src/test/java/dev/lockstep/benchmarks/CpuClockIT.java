package dev.lockstep.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
final class CpuClockIT {
  @Test
  @Timeout(60)
  void advancesWhileThisProcessWorks() {
    CpuClock clock = CpuClock.ofThisAnd(List.of());
    long before = clock.micros();

    while (clock.micros() == before && !Thread.currentThread().isInterrupted()) {
      Thread.onSpinWait();
    }

    assertThat(clock.micros()).isGreaterThan(before);
  }
}
