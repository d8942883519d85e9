package dev.lockstep.server.backup;

import static dev.lockstep.server.backup.TestArchives.baseOf;
import static dev.lockstep.server.backup.TestArchives.entry;
import static dev.lockstep.server.backup.TestArchives.open;
import static dev.lockstep.server.backup.TestArchives.openReplica;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.backup.PointInTime.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An archive whose newest base backup cannot be used, though everything is there without it. */
final class DamagedBaseTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir Path directory;
  private Path archived;

  /** With base backups of index 1 and 2, and an entry behind them. */
  @BeforeEach
  void archiveThreeEntries() throws Exception {
    archived = directory.resolve("archive");
    try (Replica replica = openReplica(directory.resolve("state"));
        Archive archive = open(replica, ArchiveOptions.of(archived.toString(), 1, 1_000_000))) {
      archive.stateMachine().apply(List.of(entry(1)).iterator());
      await().atMost(PATIENCE).until(() -> baseOf(archive).equals("1"));
      archive.stateMachine().apply(List.of(entry(2)).iterator());
      await().atMost(PATIENCE).until(() -> baseOf(archive).equals("2"));
    }
    try (Replica replica = openReplica(directory.resolve("state"));
        Archive archive = open(archived, replica)) {
      // As a log does, from its beginning.
      for (long index = 1; index <= 3; index++) {
        archive.stateMachine().apply(List.of(entry(index)).iterator());
      }
    }
  }

  @Test
  void olderOneIsTakenForADamagedFile() throws Exception {
    Files.write(ArchiveDirectory.baseFile(archived, 2), new byte[9]);

    assertThat(restored()).isEqualTo(3);
  }

  @Test
  void olderOneIsTakenForADamagedManifest() throws Exception {
    Files.write(BackupManifest.pathFor(ArchiveDirectory.baseFile(archived, 2)), new byte[9]);

    assertThat(restored()).isEqualTo(3);
  }

  @Test
  void olderOneIsTakenForAManifestThatIsNoText() throws Exception {
    Files.write(
        BackupManifest.pathFor(ArchiveDirectory.baseFile(archived, 2)), new byte[] {(byte) 0xff});

    assertThat(restored()).isEqualTo(3);
  }

  @Test
  void damageIsNamedIfThereIsNoOther() throws Exception {
    Files.write(ArchiveDirectory.baseFile(archived, 1), new byte[9]);
    Files.write(BackupManifest.pathFor(ArchiveDirectory.baseFile(archived, 2)), new byte[9]);

    assertThatThrownBy(this::restored)
        .isInstanceOf(BackupException.class)
        .hasMessageContaining("is damaged");
  }

  private long restored() throws IOException {
    PointInTime moment = new PointInTime(archived, FileFetcher.NONE, Target.LATEST, state -> {});
    return moment.run(moment.bases(), directory.resolve("restored.db")).index();
  }
}
