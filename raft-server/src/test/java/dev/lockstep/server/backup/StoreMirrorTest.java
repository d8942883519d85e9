package dev.lockstep.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.store.DirectoryStore;
import dev.lockstep.server.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads an archive in a store while its node goes on with it. */
final class StoreMirrorTest {
  private static final StoreLocation LOCATION = StoreLocation.parse("s3://shop/archive");

  @TempDir Path directory;
  private Path stored;

  @BeforeEach
  void makeDirectory() throws IOException {
    stored = Files.createDirectory(directory.resolve("stored"));
  }

  @Test
  void fileThatWasCarriedAgainAfterTheListIsReadUnderItsNewName() throws Exception {
    Files.writeString(stored.resolve(ArchiveSegment.storedName(0, 3)), "1 2 3");
    Files.writeString(stored.resolve(ArchiveSegment.storedName(3, 5)), "4 5");
    try (StoreMirror mirror = mirror()) {
      mirror.outline(ArchiveDirectory::isArchived, ArchiveDirectory::isManifest);
      Files.writeString(stored.resolve(ArchiveSegment.storedName(3, 6)), "4 5 6");
      Files.delete(stored.resolve(ArchiveSegment.storedName(3, 5)));

      List<Path> files = ArchiveDirectory.segments(mirror.directory());
      for (Path file : files) {
        mirror.fetch(file);
      }

      assertThat(files).extracting(Files::readString).containsExactly("1 2 3", "4 5 6");
    }
  }

  @Test
  void fileThatWasJoinedWithOthersAfterTheListIsReadFromTheWhole() throws Exception {
    Path whole = stored.resolve("whole");
    try (ArchiveSegmentWriter writer = ArchiveSegmentWriter.create(directory, 0, "c1", "shop")) {
      for (long index = 1; index <= 4; index++) {
        CommittedEntry entry = new CommittedEntry(index, 1, new byte[1], null);
        writer.append(List.of(new ArchiveSegment.Entry(index - 1, entry)));
      }
      writer.finish();
    }
    Files.move(ArchiveSegment.fileAfter(directory, 0), whole);
    Path first = stored.resolve(ArchiveSegment.storedName(0, 2));
    Path second = stored.resolve(ArchiveSegment.storedName(2, 3));
    ArchiveSegmentWriter.copyAfter(0, whole, first);
    ArchiveSegmentWriter.copyAfter(2, whole, second);
    try (StoreMirror mirror = mirror()) {
      mirror.outline(ArchiveDirectory::isArchived, ArchiveDirectory::isManifest);
      Files.move(whole, stored.resolve(ArchiveSegment.storedName(0, 4)));
      Files.delete(first);
      Files.delete(second);

      List<Long> indexes = new ArrayList<>();
      try (ArchivedEntries entries = ArchivedEntries.after(mirror.directory(), 2, mirror)) {
        for (ArchiveSegment.Entry next = entries.next(); next != null; next = entries.next()) {
          indexes.add(next.index());
        }
      }
      assertThat(indexes).containsExactly(3L, 4L);
    }
  }

  @Test
  void fileThatIsGoneIsAnError() throws Exception {
    Path gone = stored.resolve(ArchiveSegment.storedName(0, 3));
    Files.writeString(gone, "1 2 3");
    try (StoreMirror mirror = mirror()) {
      mirror.outline(ArchiveDirectory::isArchived, ArchiveDirectory::isManifest);
      Files.delete(gone);

      Path file = ArchiveDirectory.segments(mirror.directory()).get(0);
      assertThatThrownBy(() -> mirror.fetch(file)).hasMessage("there is no " + gone);
    }
  }

  private StoreMirror mirror() throws IOException {
    return StoreMirror.open(LOCATION, new DirectoryStore(stored), directory);
  }
}
