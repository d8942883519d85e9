package dev.lockstep.server.backup;

import static dev.lockstep.server.backup.TestArchives.baseOf;
import static dev.lockstep.server.backup.TestArchives.clockOf;
import static dev.lockstep.server.backup.TestArchives.entry;
import static dev.lockstep.server.backup.TestArchives.open;
import static dev.lockstep.server.backup.TestArchives.openReplica;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.backup.PointInTime.Target;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.SetClock;
import dev.lockstep.server.log.CommittedEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How far one gets in an archive that lacks entries, or has damaged ones. */
final class UnreachedMomentTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir Path directory;
  private Path archived;

  /** With a base backup of index 1, and the entries 1 to 3. */
  @BeforeEach
  void archiveThreeEntries() throws Exception {
    archived = directory.resolve("archive");
    archive("state", archived, entry(2), entry(3));
  }

  private void archive(String state, Path place, CommittedEntry... afterTheBase) throws Exception {
    try (Replica replica = openReplica(directory.resolve(state));
        Archive archive = open(place, replica)) {
      archive.stateMachine().apply(List.of(entry(1)).iterator());
      await().atMost(PATIENCE).until(() -> baseOf(archive).equals("1"));
      archive.stateMachine().apply(List.of(afterTheBase).iterator());
    }
  }

  @Test
  void lastEntryBeforeAGapIsReached() throws Exception {
    try (EntryArchive later =
        new EntryArchive(archived, EntryArchive.Kind.ARCHIVE, "c1", "shop", gap -> {})) {
      later.start();
      later.skipTo(5);
      later.offer(entry(6), Digest.ZERO);
    }

    assertThatThrownBy(() -> restored(Target.LATEST))
        .hasMessageContaining("restore index 3 or an earlier one");
    assertThat(restored(Target.index(3))).isEqualTo(3);
  }

  @Test
  void lastEntryBeforeADamagedOneIsReached() throws Exception {
    List<Path> files = ArchiveDirectory.segments(archived);
    Path newest = files.get(files.size() - 1);
    byte[] bytes = Files.readAllBytes(newest);
    bytes[bytes.length - 10] ^= 1;
    Files.write(newest, bytes);

    assertThatThrownBy(() -> restored(Target.LATEST))
        .hasMessageContaining("is damaged")
        .hasMessageContaining("after index 2");
    assertThat(restored(Target.index(2))).isEqualTo(2);
  }

  /** Nothing was written since: only the base backup shows that there was more. */
  @Test
  void momentBetweenTheLastEntryAndALaterBaseIsRefused() throws Exception {
    archiveABaseAfterAGap();

    assertThat(restored(Target.LATEST)).isEqualTo(5);
    assertThat(restored(Target.time(clockOf(2)))).isEqualTo(2);
    assertThatThrownBy(() -> restored(Target.time(clockOf(4))))
        .isInstanceOf(MissingEntriesException.class)
        .hasMessageContaining("no entries after index 3 up to 5");
    assertThat(ArchiveSurvey.of(archived, FileFetcher.NONE, what -> {}))
        .contains("index 1 to 3, ", "; then entries are missing, up to 5");
  }

  /** It would give a state from long before the moment. */
  @Test
  void shorterArchiveOfAnotherNodeIsNotTakenWhereOneHasAGap() throws Exception {
    archive("other", directory.resolve("shorter"), entry(2));
    archiveABaseAfterAGap();

    assertThat(restored(Target.time(clockOf(2)))).isEqualTo(2);
    assertThatThrownBy(() -> restored(Target.time(clockOf(4))))
        .isInstanceOf(MissingEntriesException.class);
  }

  /** Entry 4 has a clock that is far ahead, entry 6 puts it right. */
  @Test
  void momentAfterTheClockWasSetBackIsReached() throws Exception {
    archive(
        "ahead",
        directory.resolve("archive-ahead"),
        entry(2),
        entry(3),
        of(4, new OpenSession("shop", new SessionId(1, 4), clockOf(9_999).toEpochMilli())),
        entry(5),
        of(6, new RaiseFormat("shop", 2)),
        of(7, new SetClock("shop", clockOf(7).toEpochMilli())),
        entry(8),
        entry(9));

    assertThat(restored(Target.time(clockOf(8)))).isEqualTo(8);
    // Nobody knows which of them were before.
    assertThat(restored(Target.time(clockOf(6)))).isEqualTo(3);
  }

  /** An imported database has no time until its first write. */
  @Test
  void momentBeforeTheArchiveOfADatabaseWithoutATimeIsRefused() throws Exception {
    try (Replica replica = openReplica(directory.resolve("imported"));
        Archive archive = open(directory.resolve("archive-imported"), replica)) {
      archive.stateMachine().apply(List.of(of(1, new RaiseFormat("shop", 2))).iterator());
      await().atMost(PATIENCE).until(() -> baseOf(archive).equals("1"));
    }

    assertThat(
            ArchiveSurvey.of(directory.resolve("archive-imported"), FileFetcher.NONE, what -> {}))
        .contains("index 1 to 1, before the first write")
        .doesNotContain("1970-");
    assertThatThrownBy(() -> restored(Target.time(clockOf(0))))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining("begins at");
  }

  private static CommittedEntry of(long index, Command command) {
    return new CommittedEntry(index, 1, command.encode(), null);
  }

  /** Of the entries 4 and 5, which are not archived. */
  private void archiveABaseAfterAGap() throws Exception {
    try (Replica replica = openReplica(directory.resolve("state"))) {
      replica.apply(List.of(entry(4), entry(5)).iterator());
      GapMarkers.put(archived, 5);
      try (Archive archive = open(archived, replica)) {
        await().atMost(PATIENCE).until(() -> baseOf(archive).equals("5"));
      }
    }
  }

  private long restored(Target target) throws IOException {
    PointInTime moment = new PointInTime(directory, FileFetcher.NONE, target, state -> {});
    Path file = directory.resolve("restored.db");
    Files.deleteIfExists(file);
    return moment.run(moment.bases(), file).index();
  }
}
