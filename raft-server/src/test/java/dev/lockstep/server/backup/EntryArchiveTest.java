package dev.lockstep.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.Digest;
import dev.lockstep.server.log.CommittedEntry;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EntryArchiveTest {
  private static final long PATIENCE_MILLIS = 300_000;

  /** Each cut is a life of an archive, with its fsyncs. */
  private static final int CUT_STEP = 5;

  @TempDir Path directory;
  private final List<Long> gaps = Collections.synchronizedList(new ArrayList<>());

  @Test
  void entriesComeBackInOrderOverRestartsAndRepetitions() throws Exception {
    archive(0, 1, 2, 5);
    // After a restart the log gives entries again, from its snapshot on.
    archive(1, 2, 5, 6, 9);
    archive(9);

    assertThat(indexesAfter(0)).containsExactly(1L, 2L, 5L, 6L, 9L);
    assertThat(indexesAfter(5)).containsExactly(6L, 9L);
    assertThat(gaps).isEmpty();
  }

  @Test
  void entriesThatASnapshotHasSkippedAreMissed() throws Exception {
    archive(0, 1, 2);
    archive(7, 8, 9);

    assertThat(gaps).containsExactly(7L);
    assertThatThrownBy(() -> indexesAfter(0))
        .isInstanceOf(MissingEntriesException.class)
        .hasMessageContaining("no entries after index 2 up to 7");
    assertThat(indexesAfter(7)).containsExactly(8L, 9L);
  }

  @Test
  void fileOfAKilledProcessIsCompletedAtItsLastWholeEntry() throws Exception {
    archive(0, 1, 2, 3);
    Path file = ArchiveDirectory.segments(directory).get(0);
    byte[] whole = Files.readAllBytes(file);
    for (int length = 0; length < whole.length; length += CUT_STEP) {
      for (Path old : ArchiveDirectory.segments(directory)) {
        Files.delete(old);
      }
      Files.write(file, Arrays.copyOf(whole, length));

      archive(0, 1, 2, 3, 4);

      assertThat(indexesAfter(0)).as("cut at %d", length).containsExactly(1L, 2L, 3L, 4L);
    }
    assertThat(gaps).isEmpty();
  }

  @Test
  void fileIsCompletedThatAPowerFailureHasLeftWithoutItsLastBytes() throws Exception {
    archive(0, 1, 2, 3);
    Path file = ArchiveDirectory.segments(directory).get(0);
    byte[] whole = Files.readAllBytes(file);
    Arrays.fill(whole, whole.length - 20, whole.length, (byte) 0);
    Files.write(file, whole);

    archive(0, 1, 2, 3, 4);

    assertThat(indexesAfter(0)).containsExactly(1L, 2L, 3L, 4L);
    assertThat(gaps).isEmpty();
  }

  @Test
  void fileWithoutEntriesHidesNoGap() throws Exception {
    archive(0, 1, 2);
    ArchiveSegmentWriter.create(directory, 7, "c1", "shop").close();

    archive(7, 8);

    assertThat(gaps).containsExactly(7L);
  }

  @Test
  void gapIsNoticedThoughNothingFollows() throws Exception {
    try (EntryArchive archive =
        new EntryArchive(directory, EntryArchive.Kind.ARCHIVE, "c1", "shop", gaps::add)) {
      archive.start();
      archive.skipTo(7);

      await().atMost(Duration.ofMillis(PATIENCE_MILLIS)).until(() -> gaps.contains(7L));

      assertThat(archive.lagMillis(0)).isPositive();
      // A base backup makes up for it.
      assertThat(archive.lagMillis(7)).isZero();
    }
    assertThat(gaps).containsExactly(7L);
  }

  @Test
  void removedFileIsAGap() throws Exception {
    try (EntryArchive archive =
        new EntryArchive(directory, EntryArchive.Kind.ARCHIVE, "c1", "shop", gaps::add)) {
      archive.start();
      archive.offer(new CommittedEntry(1, 1, new byte[] {1}, null), Digest.ZERO);
      assertThat(archive.awaitArchived(1, PATIENCE_MILLIS)).isTrue();
      for (Path file : ArchiveDirectory.segments(directory)) {
        Files.delete(file);
      }
      archive.offer(new CommittedEntry(2, 1, new byte[] {2}, null), Digest.ZERO);
      assertThat(archive.awaitArchived(2, PATIENCE_MILLIS)).isTrue();
    }

    assertThat(gaps).containsExactly(1L);
    assertThat(indexesAfter(1)).containsExactly(2L);
  }

  @Test
  void damagedFileIsGoneOnAfter() throws Exception {
    archive(0, 1, 2, 3);
    Path file = ArchiveDirectory.segments(directory).get(0);
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length - 10] ^= 1;
    Files.write(file, bytes);

    archive(3, 4, 5);

    // A base backup at 3 is made for it.
    assertThat(gaps).containsExactly(3L);
    assertThat(indexesAfter(3)).containsExactly(4L, 5L);
    assertThatThrownBy(() -> indexesAfter(0)).hasMessageContaining("after index 2 up to 3");
  }

  @Test
  void cutOffFileInTheMiddleIsRefused() throws Exception {
    archive(0, 1, 2, 3);
    archive(3, 4, 5);
    Path first = ArchiveDirectory.segments(directory).get(0);
    truncate(first, Files.size(first) - 8);

    assertThatThrownBy(() -> indexesAfter(0))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining(first.getFileName() + " ends early, after index 3");
  }

  @Test
  void anyChangedByteIsNoticed() throws Exception {
    archive(0, 1, 2, 3);
    Path file = ArchiveDirectory.segments(directory).get(0);
    byte[] good = Files.readAllBytes(file);
    for (int i = 0; i < good.length; i++) {
      byte[] bad = good.clone();
      bad[i] ^= 0x10;
      Files.write(file, bad);
      assertThat(isRefused(file)).as("byte %d", i).isTrue();
    }
  }

  /** Names of the cluster and the database are compared elsewhere. */
  private boolean isRefused(Path file) throws IOException {
    try (ArchiveSegmentReader reader = ArchiveSegmentReader.open(file)) {
      boolean renamed = !reader.cluster().equals("c1") || !reader.database().equals("shop");
      while (reader.next() != null) {
        // Read to the end.
      }
      return renamed || !reader.isComplete();
    } catch (BackupException e) {
      return true;
    }
  }

  @Test
  void directoryThatCannotBeUsedLeavesAGapAndNobodyWaits() throws Exception {
    Path target = directory.resolve("archive");
    Files.writeString(target, "a file in its place");
    try (EntryArchive archive =
        new EntryArchive(target, EntryArchive.Kind.ARCHIVE, "c1", "shop", gaps::add)) {
      archive.start();
      byte[] large = new byte[1 << 20];
      for (int index = 1; index <= 40; index++) {
        archive.offer(new CommittedEntry(index, 1, large, null), Digest.ZERO);
      }
      assertThat(archive.failure()).isNotEmpty();
      assertThat(archive.awaitArchived(1, 1)).isFalse();

      Files.delete(target);

      assertThat(archive.awaitArchived(33, PATIENCE_MILLIS)).isTrue();
      archive.offer(new CommittedEntry(41, 1, large, null), Digest.ZERO);
      assertThat(archive.awaitArchived(41, PATIENCE_MILLIS)).isTrue();
      assertThat(archive.failure()).isEmpty();
    }
    assertThat(gaps).containsExactly(40L);
  }

  @Test
  void spoolThatNobodyEmptiesDoesNotFillTheDisk() throws Exception {
    archive(0, 1, 2);
    Path waiting = ArchiveSegment.fileAfter(directory, 0);
    archive(2, 3);
    // Without blocks on the disk: only its length counts.
    truncate(waiting, (1L << 30) + 1);
    try (EntryArchive archive =
        new EntryArchive(directory, EntryArchive.Kind.SPOOL, "c1", "shop", gaps::add)) {
      archive.start();
      archive.skipTo(3);
      archive.offer(new CommittedEntry(4, 1, new byte[] {4}, null), Digest.ZERO);
      await()
          .atMost(Duration.ofMillis(PATIENCE_MILLIS))
          .until(() -> archive.failure().contains("are waiting for"));
      assertThat(archive.archived()).isEqualTo(3);

      Files.delete(waiting);

      assertThat(archive.awaitArchived(4, PATIENCE_MILLIS)).isTrue();
      assertThat(archive.failure()).isEmpty();
    }
    assertThat(gaps).isEmpty();
  }

  /** One life of a node: a snapshot, and the entries after it. */
  private void archive(long snapshot, long... indexes) throws InterruptedException {
    try (EntryArchive archive =
        new EntryArchive(directory, EntryArchive.Kind.ARCHIVE, "c1", "shop", gaps::add)) {
      archive.start();
      archive.skipTo(snapshot);
      for (long index : indexes) {
        archive.offer(new CommittedEntry(index, 1, new byte[] {(byte) index}, null), Digest.ZERO);
      }
    }
  }

  private List<Long> indexesAfter(long index) throws IOException {
    List<Long> indexes = new ArrayList<>();
    try (ArchivedEntries entries = ArchivedEntries.after(directory, index)) {
      for (ArchiveSegment.Entry entry = entries.next(); entry != null; entry = entries.next()) {
        assertThat(entry.entry().command()).containsExactly((byte) entry.index());
        indexes.add(entry.index());
      }
    }
    return indexes;
  }

  private static void truncate(Path file, long length) throws IOException {
    try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
      access.setLength(length);
    }
  }
}
