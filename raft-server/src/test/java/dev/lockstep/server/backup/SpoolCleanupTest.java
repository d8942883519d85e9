package dev.lockstep.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SpoolCleanupTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final long HOUR_MILLIS = 3_600_000;

  @TempDir Path directory;
  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
  private Path spool;
  private Path entries;
  private Path copy;

  @BeforeEach
  void fill() throws IOException {
    spool = directory.resolve("spool");
    copy = Files.createDirectories(spool.resolve("base.unfinished"));
    Files.createFile(copy.resolve("state.db"));
    entries = Files.createFile(ArchiveSegment.fileAfter(spool, 0));
  }

  @AfterEach
  void endTimer() {
    timer.shutdownNow();
  }

  @Test
  void copiesGoAtOnceAndEntriesStayForOneWhoTurnsTheArchiveOnAgain() throws Exception {
    AutoCloseable removal = SpoolCleanup.remove(spool, timer, HOUR_MILLIS);

    assertThat(copy).doesNotExist();
    assertThat(entries).exists();
    assertThat(timer.getQueue()).hasSize(1);

    removal.close();
    timer.purge();
    assertThat(timer.getQueue()).isEmpty();
  }

  @Test
  void allOfItGoesInTheEnd() {
    SpoolCleanup.remove(spool, timer, 1);

    await().atMost(PATIENCE).until(() -> !Files.exists(spool));
  }

  @Test
  void onlyAnArchiveInAStoreOrBelowItUsesIt() {
    assertThat(ArchiveOptions.NONE.uses(spool)).isFalse();
    assertThat(archiveIn(directory.toString()).uses(spool)).isFalse();
    assertThat(archiveIn(spool.resolve("mine").toString()).uses(spool)).isTrue();
    assertThat(archiveIn("s3://backups/archive").uses(spool)).isTrue();
  }

  private static ArchiveOptions archiveIn(String place) {
    return ArchiveOptions.of(place, 1, 1);
  }

  @Test
  void nodeWithoutOneIsLeftAlone() {
    SpoolCleanup.remove(directory.resolve("none"), timer, 1);

    assertThat(timer.getQueue()).isEmpty();
  }
}
