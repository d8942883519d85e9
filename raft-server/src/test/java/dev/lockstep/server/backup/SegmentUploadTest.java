package dev.lockstep.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.store.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SegmentUploadTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir Path directory;
  private Path spool;
  private Path stored;
  private RefusingStore store;

  @BeforeEach
  void makeDirectories() throws IOException {
    spool = Files.createDirectory(directory.resolve("spool"));
    stored = Files.createDirectory(directory.resolve("stored"));
    store = new RefusingStore(stored);
  }

  @Test
  void whatIsNewIsCarriedAndJoinedWithWhatIsNotLarger() throws Exception {
    try (ArchiveSegmentWriter writer = ArchiveSegmentWriter.create(spool, 0, "c1", "shop")) {
      writer.append(entries(0, 1, 3));
      carry(3);
      assertThat(names(stored)).containsExactly(ArchiveSegment.storedName(0, 3));

      writer.append(entries(3, 4));
      carry(4);
      assertThat(names(stored))
          .containsExactly(ArchiveSegment.storedName(0, 3), ArchiveSegment.storedName(3, 4));

      writer.append(entries(4, 5));
      carry(5);
    }

    assertThat(names(stored)).containsExactly(ArchiveSegment.storedName(0, 5));
    assertThat(indexesIn(stored)).containsExactly(1L, 3L, 4L, 5L);
  }

  /** A store with versions keeps what is removed. */
  @Test
  void eachEntryIsCarriedAFewTimesOnly() throws Exception {
    int count = 32;
    try (ArchiveSegmentWriter writer = ArchiveSegmentWriter.create(spool, 0, "c1", "shop")) {
      for (int i = 1; i <= count; i++) {
        writer.append(
            List.of(
                new ArchiveSegment.Entry(i - 1, new CommittedEntry(i, 1, new byte[10_000], null))));
        carry(i);
      }
    }

    assertThat(store.bytesPut()).isLessThan(4L * count * 10_000);
    assertThat(names(stored)).hasSizeLessThan(7);
    assertThat(indexesIn(stored)).hasSize(count);
  }

  /** As after a process that was killed before it had removed the parts. */
  @Test
  void partsThatAreLeftBesideTheWholeAreNoMatter() throws Exception {
    write(0, 1, 2, 3);
    carry(3);
    Files.copy(ArchiveSegment.fileAfter(spool, 0), stored.resolve(ArchiveSegment.storedName(0, 2)));
    Files.copy(ArchiveSegment.fileAfter(spool, 0), stored.resolve(ArchiveSegment.storedName(2, 3)));

    write(3, 4);
    carry(4);

    assertThat(indexesIn(stored)).containsExactly(1L, 2L, 3L, 4L);
  }

  @Test
  void whatTheStoreHasIsRemovedButForTheNewestWithAnEntry() throws Exception {
    write(0, 1, 2);
    write(2, 3, 4);
    Path newest = write(4, 5);
    ArchiveSegmentWriter.create(spool, 5, "c1", "shop").close();

    carry(5);

    assertThat(ArchiveDirectory.segments(spool))
        .containsExactly(newest, ArchiveSegment.fileAfter(spool, 5));
    assertThat(indexesIn(stored)).containsExactly(1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void nothingIsRemovedOrCalledStoredWhileTheStoreRefuses() throws Exception {
    store.refuse(true);
    write(0, 1, 2);
    write(2, 3);
    try (SegmentUpload upload = new SegmentUpload(spool, store, "shop")) {
      upload.start();
      await().atMost(PATIENCE).until(() -> upload.failure().equals("refused"));
      assertThat(upload.uploaded()).isEqualTo(-1);
      assertThat(upload.lagMillis(3)).isPositive();
      assertThat(ArchiveDirectory.segments(spool)).hasSize(2);

      store.refuse(false);

      await().atMost(PATIENCE).until(() -> upload.failure().isEmpty() && upload.uploaded() == 3);
      assertThat(upload.lagMillis(3)).isZero();
    }
    assertThat(indexesIn(stored)).containsExactly(1L, 2L, 3L);
  }

  /** One life of an upload, which carries everything up to this entry. */
  private void carry(long last) throws InterruptedException {
    try (SegmentUpload upload = new SegmentUpload(spool, store, "shop")) {
      upload.start();
      await().atMost(PATIENCE).until(() -> upload.uploaded() == last);
    }
  }

  private Path write(long previous, long... indexes) throws IOException {
    try (ArchiveSegmentWriter writer = ArchiveSegmentWriter.create(spool, previous, "c1", "shop")) {
      writer.append(entries(previous, indexes));
      writer.finish();
    }
    return ArchiveSegment.fileAfter(spool, previous);
  }

  private static List<ArchiveSegment.Entry> entries(long previous, long... indexes) {
    List<ArchiveSegment.Entry> entries = new ArrayList<>();
    long before = previous;
    for (long index : indexes) {
      entries.add(
          new ArchiveSegment.Entry(
              before, new CommittedEntry(index, 1, new byte[] {(byte) index}, null)));
      before = index;
    }
    return entries;
  }

  private static List<Long> indexesIn(Path archive) throws IOException {
    List<Long> indexes = new ArrayList<>();
    try (ArchivedEntries entries = ArchivedEntries.after(archive, 0)) {
      for (ArchiveSegment.Entry entry = entries.next(); entry != null; entry = entries.next()) {
        indexes.add(entry.index());
      }
    }
    return indexes;
  }

  private static List<String> names(Path archive) throws IOException {
    return new DirectoryStore(archive).list("");
  }
}
