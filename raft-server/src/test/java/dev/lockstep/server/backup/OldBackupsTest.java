package dev.lockstep.server.backup;

import static dev.lockstep.server.backup.TestArchives.entry;
import static dev.lockstep.server.backup.TestArchives.openReplica;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.store.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a new base backup removes from the place where the archive is kept. */
final class OldBackupsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir Path directory;
  private Path work;
  private Path kept;

  @BeforeEach
  void makeDirectories() throws IOException {
    work = Files.createDirectory(directory.resolve("work"));
    kept = Files.createDirectory(directory.resolve("kept"));
  }

  @Test
  void onlyWhatFollowsTheOldestKeptBaseStays() throws Exception {
    for (String name :
        List.of(
            ArchiveSegment.storedName(0, 1),
            ArchiveSegment.storedName(0, 2),
            // Left when the one before was made of it and others.
            ArchiveSegment.storedName(1, 2),
            ArchiveSegment.storedName(2, 4),
            ArchiveSegment.storedName(4, 5),
            // Its manifest is damaged.
            ArchiveDirectory.baseName(0),
            BackupManifest.nameFor(ArchiveDirectory.baseName(0)),
            // Its file never came.
            BackupManifest.nameFor(ArchiveDirectory.baseName(1)))) {
      Files.createFile(kept.resolve(name));
    }
    try (Replica replica = openReplica(directory.resolve("state"));
        BaseBackups bases = bases(replica, 1)) {
      replica.apply(List.of(entry(1), entry(2)).iterator());
      bases.start();
      await().atMost(PATIENCE).until(() -> indexOf(bases) == 2);
      replica.apply(List.of(entry(3)).iterator());
      await().atMost(PATIENCE).until(() -> indexOf(bases) == 3);

      String base = ArchiveDirectory.baseName(3);
      await()
          .atMost(PATIENCE)
          .untilAsserted(() ->
              assertThat(names())
                  .containsExactly(
                      ArchiveSegment.storedName(2, 4),
                      ArchiveSegment.storedName(4, 5),
                      base,
                      BackupManifest.nameFor(base)));
      assertThat(bases.failure()).isEmpty();
    }
    assertThat(work).isEmptyDirectory();
  }

  /** It would count as the newest of all, and a restore would take the former cluster. */
  @Test
  void nodeThatHearsOfNothingNewMakesNone() throws Exception {
    try (Replica replica = openReplica(directory.resolve("state"))) {
      replica.apply(List.of(entry(1)).iterator());
      try (BaseBackups bases = bases(replica, 9)) {
        bases.start();
        await().atMost(PATIENCE).until(() -> indexOf(bases) == 1);
      }
      replica.apply(List.of(entry(2)).iterator());

      try (BaseBackups bases = bases(replica, 9)) {
        bases.start();
        await().atMost(PATIENCE).until(() -> indexOf(bases) > 0);
        replica.apply(List.of(entry(3)).iterator());
        await().atMost(PATIENCE).until(() -> indexOf(bases) == 3);
      }
      assertThat(names()).doesNotContain(ArchiveDirectory.baseName(2));
    }
  }

  @Test
  void anotherOneIsMadeWhereThePlaceWasEmptied() throws Exception {
    String base = ArchiveDirectory.baseName(1);
    try (Replica replica = openReplica(directory.resolve("state"));
        BaseBackups bases = bases(replica, 1)) {
      replica.apply(List.of(entry(1)).iterator());
      bases.start();
      await().atMost(PATIENCE).until(() -> indexOf(bases) == 1);

      Files.delete(kept.resolve(base));
      Files.delete(kept.resolve(BackupManifest.nameFor(base)));

      await().atMost(PATIENCE).until(() -> names().contains(base));
    }
  }

  /** A node closes its parts when it has another node's state, and opens them with that. */
  @Test
  void anotherOneIsMadeWhenAWrongStateWasReplaced() throws Exception {
    ArchiveOptions daily = new ArchiveOptions(work, null, 86_400_000, 9);
    try (Replica wrong = openReplica(directory.resolve("wrong"));
        BaseBackups bases = bases(wrong, daily)) {
      wrong.apply(List.of(entry(1)).iterator());
      bases.start();
      await().atMost(PATIENCE).until(() -> indexOf(bases) == 1);
      wrong.condemn("it differs");
    }

    try (Replica right = openReplica(directory.resolve("right"));
        BaseBackups bases = bases(right, daily)) {
      right.apply(List.of(entry(1), entry(2)).iterator());
      bases.start();
      await().atMost(PATIENCE).until(() -> indexOf(bases) == 2);
    }
  }

  /** It cannot say then which ones it has made. */
  @Test
  void anotherOneIsMadeAlsoIfTheStoreWasAwayMeanwhile() throws Exception {
    ArchiveOptions daily = new ArchiveOptions(work, null, 86_400_000, 9);
    try (Replica wrong = openReplica(directory.resolve("wrong"))) {
      wrong.apply(List.of(entry(1)).iterator());
      try (BaseBackups bases = bases(wrong, daily)) {
        bases.start();
        await().atMost(PATIENCE).until(() -> indexOf(bases) == 1);
      }
      Path away = Files.move(kept, directory.resolve("away"));
      try (BaseBackups bases = bases(wrong, daily)) {
        bases.start();
        await().atMost(PATIENCE).until(() -> !bases.failure().isEmpty());
        wrong.condemn("it differs");
      }
      Files.move(away, kept);
    }

    try (Replica right = openReplica(directory.resolve("right"));
        BaseBackups bases = bases(right, daily)) {
      right.apply(List.of(entry(1), entry(2)).iterator());
      bases.start();
      await().atMost(PATIENCE).until(() -> indexOf(bases) == 2);
    }
  }

  @Test
  void othersAreMadeThoughTheClockWasAhead() throws Exception {
    Path manifest = kept.resolve(BackupManifest.nameFor(ArchiveDirectory.baseName(1)));
    try (Replica replica = openReplica(directory.resolve("state"))) {
      replica.apply(List.of(entry(1)).iterator());
      try (BaseBackups bases = bases(replica, 9)) {
        bases.start();
        await().atMost(PATIENCE).until(() -> indexOf(bases) == 1);
      }
      Files.writeString(
          manifest,
          Files.readString(manifest)
              .replaceFirst("time=.*", "time=" + Instant.now().plusSeconds(3_600)));

      try (BaseBackups bases = bases(replica, 9)) {
        bases.start();
        await().atMost(PATIENCE).until(() -> indexOf(bases) == 1);
        replica.apply(List.of(entry(2)).iterator());

        await().atMost(PATIENCE).until(() -> indexOf(bases) == 2);
      }
    }
  }

  /** One bit of it is enough. */
  @Test
  void damagedManifestNeitherKeepsOthersFromBeingMadeNorHasEntriesRemoved() throws Exception {
    String base = ArchiveDirectory.baseName(1);
    Path manifest = kept.resolve(BackupManifest.nameFor(base));
    try (Replica replica = openReplica(directory.resolve("state"))) {
      replica.apply(List.of(entry(1)).iterator());
      try (BaseBackups bases = bases(replica, 9)) {
        bases.start();
        await().atMost(PATIENCE).until(() -> indexOf(bases) == 1);
      }
      Files.createFile(kept.resolve(ArchiveSegment.storedName(1, 4)));
      Files.createFile(kept.resolve(ArchiveSegment.storedName(4, 5)));
      String good = Files.readString(manifest);

      Files.writeString(manifest, good.replace("index=1\n", "index=5\n"));
      try (BaseBackups bases = bases(replica, 9)) {
        bases.start();
        await().atMost(PATIENCE).until(() -> indexOf(bases) == 1);
        replica.apply(List.of(entry(2)).iterator());
        await().atMost(PATIENCE).until(() -> indexOf(bases) == 2);
      }
      assertThat(names())
          .contains(ArchiveSegment.storedName(1, 4), ArchiveSegment.storedName(4, 5));

      Files.write(manifest, new byte[] {'a', (byte) 0xff});
      try (BaseBackups bases = bases(replica, 9)) {
        bases.start();
        await().atMost(PATIENCE).until(() -> indexOf(bases) == 2);
        assertThat(bases.failure()).isEmpty();
      }
    }
  }

  /** Makes them all the time, and keeps some. */
  private BaseBackups bases(Replica replica, int keep) {
    return bases(replica, new ArchiveOptions(work, null, 1, keep));
  }

  private BaseBackups bases(Replica replica, ArchiveOptions options) {
    return new BaseBackups(
        work,
        new DirectoryStore(kept),
        new BaseBackups.Origin("c1", "shop", "n1", "3", "1"),
        replica,
        options);
  }

  private static long indexOf(BaseBackups bases) {
    return bases.newest() == null ? 0 : bases.newest().state().index();
  }

  private List<String> names() throws IOException {
    return new DirectoryStore(kept).list("");
  }
}
