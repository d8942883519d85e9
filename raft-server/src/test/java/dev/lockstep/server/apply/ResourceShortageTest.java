package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.state.ReplicaFault;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** What committed entries wait for, and for how long. */
final class ResourceShortageTest {
  private static final OutOfMemoryError HEAP = new OutOfMemoryError("Java heap space");
  private static final ReplicaFault DISK = new ReplicaFault("no room", null, true);

  private final AtomicLong nanos = new AtomicLong();
  private final ResourceShortage shortage = new ResourceShortage("shop", nanos::get, 0);

  private void pass(long millis) {
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
  }

  @Test
  void whatIsMissingIsToldUntilAllIsApplied() {
    shortage.await(DISK, 7, 8);
    assertThat(shortage.diskFull()).contains("no room");
    assertThat(shortage.noMemory()).isEmpty();

    shortage.await(HEAP, 7, 8);
    assertThat(shortage.noMemory()).contains("Java heap space");

    shortage.end(8);
    assertThat(shortage.diskFull()).isEmpty();
    assertThat(shortage.noMemory()).isEmpty();
  }

  @Test
  void aFullDiskIsWaitedForWithoutLimit() {
    for (int hour = 0; hour < 100; hour++) {
      shortage.await(DISK, 7, 8);
      pass(3_600_000);
    }
    assertThat(shortage.diskFull()).isPresent();
  }

  @Test
  void anEntryThatFindsNoMemoryIsNamedAfterAMinute() {
    shortage.await(HEAP, 7, 9);
    pass(ResourceShortage.NO_MEMORY_MILLIS_MAX);
    shortage.await(HEAP, 7, 9);
    assertThat(shortage.withoutMemoryMillis()).isEqualTo(ResourceShortage.NO_MEMORY_MILLIS_MAX);
    pass(1);

    assertThatThrownBy(() -> shortage.await(HEAP, 7, 9))
        .isInstanceOf(ReplicaFault.class)
        .hasMessageContaining("index 9")
        .hasMessageContaining("-Xmx")
        .hasMessageContaining("--skip-entry 9")
        .hasCause(HEAP);
  }

  @Test
  void whoGetsOnHasTheWholeTimeForTheNextEntry() {
    for (int applied = 0; applied < 10; applied++) {
      shortage.await(HEAP, applied, applied + 1);
      pass(ResourceShortage.NO_MEMORY_MILLIS_MAX);
      shortage.await(HEAP, applied, applied + 1);
    }
    assertThat(shortage.noMemory()).isPresent();
  }

  @Test
  void anyOtherFaultIsNotWaitedFor() {
    ReplicaFault fault = new ReplicaFault("the disk does not read");

    assertThatThrownBy(() -> shortage.await(fault, 7, 8)).isSameAs(fault);
    assertThat(shortage.diskFull()).isEmpty();
    assertThat(shortage.noMemory()).isEmpty();
  }

  @Test
  void nobodyWaitsWhileTheLogCloses() {
    shortage.logCloses();
    assertThatThrownBy(() -> shortage.await(DISK, 7, 8)).isInstanceOf(ApplyAbandoned.class);

    shortage.logOpens();
    shortage.await(DISK, 7, 8);
    assertThat(shortage.diskFull()).isPresent();
  }
}
