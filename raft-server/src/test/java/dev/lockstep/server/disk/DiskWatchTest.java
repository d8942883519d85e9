package dev.lockstep.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class DiskWatchTest {
  private static final long TICK_MILLIS = 250;

  private final DiskWatch watch = new DiskWatch(Path.of("data"));

  private void pass(long millis) {
    for (long passed = 0; passed < millis; passed += TICK_MILLIS) {
      watch.advance(TICK_MILLIS);
    }
  }

  private void syncFor(long millis) throws IOException {
    watch.sync(() -> pass(millis));
  }

  @Test
  void syncThatDoesNotEndIsAHungDiskWhateverOtherSyncsDo() throws IOException {
    watch.sync(() -> {
      pass(DiskWatch.HUNG_MILLIS - TICK_MILLIS);
      assertThat(watch.failure()).isEmpty();
      syncFor(0);
      pass(TICK_MILLIS);
      assertThat(watch.failure()).isEqualTo("a sync in data takes 5 s");
      assertThat(watch.isHung()).isTrue();
      assertThat(watch.takesWrites()).isFalse();
    });
  }

  @Test
  void seriesOfSlowSyncsFailsADiskThatDoesNotHang() throws IOException {
    for (int i = 0; i < 4; i++) {
      assertThat(watch.failure()).isEmpty();
      syncFor(1_500);
    }

    assertThat(watch.failure()).isEqualTo("a sync in data takes 1 s");
    assertThat(watch.takesWrites()).isTrue();
  }

  @Test
  void occasionalSlowSyncsAreNoFailure() throws IOException {
    for (int i = 0; i < 10; i++) {
      syncFor(4_000);
      assertThat(watch.failure()).isEmpty();
      syncFor(0);
      pass(TICK_MILLIS);
    }
  }

  @Test
  void diskWorksAgainOnlyAfterItHasStayedQuick() throws IOException {
    syncFor(DiskWatch.HUNG_MILLIS);
    syncFor(0);
    pass(DiskWatch.CHANGE_MILLIS - DiskWatch.SLOW_MILLIS);
    assertThat(watch.isHung()).isFalse();
    syncFor(DiskWatch.SLOW_MILLIS);
    syncFor(0);

    pass(DiskWatch.CHANGE_MILLIS);
    assertThat(watch.failure()).isNotEmpty();
    pass(TICK_MILLIS);
    assertThat(watch.failure()).isEmpty();
  }

  @Test
  void lastingErrorsOfTheProbeFailADisk() {
    watch.probed("Input/output error");
    pass(DiskProbe.INTERVAL_MILLIS);
    assertThat(watch.takesWrites()).isFalse();
    assertThat(watch.failure()).isEmpty();

    pass(2 * DiskProbe.INTERVAL_MILLIS);
    assertThat(watch.failure()).isEqualTo("a write in data has failed: Input/output error");
  }
}
