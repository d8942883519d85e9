package dev.lockstep.server.backup;

import static dev.lockstep.server.backup.TestArchives.baseOf;
import static dev.lockstep.server.backup.TestArchives.entry;
import static dev.lockstep.server.backup.TestArchives.open;
import static dev.lockstep.server.backup.TestArchives.openReplica;
import static dev.lockstep.server.backup.TestArchives.sqliteVersion;
import static dev.lockstep.server.backup.Verification.ALLOW_OTHER_SQLITE;
import static dev.lockstep.server.backup.Verification.IGNORE_DIGESTS;
import static dev.lockstep.server.backup.Verification.STRICT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.backup.PointInTime.Target;
import dev.lockstep.server.command.Digest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore compares its results with those in the archive. */
final class ReplayCheckTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String OTHER_SQLITE = "3.1.0";
  private static final Digest WRONG = new Digest(1, 2);

  @TempDir Path directory;

  /** More entries than the replica applies at once. */
  @Test
  void everyEntryHasItsDigestSoAnotherSqliteNeedsNoFlag() throws Exception {
    archive("n1", OTHER_SQLITE, 2_500);

    assertThat(entriesOf("n1")).hasSize(2_500).allMatch(ArchiveSegment.Entry::hasDigest);
    assertThat(restore(Target.LATEST, STRICT)).isEqualTo(2_500);
    assertThat(restore(Target.index(3), STRICT)).isEqualTo(3);
  }

  @Test
  void otherResultFailsWithItsIndexAndLeavesNothing() throws Exception {
    archive("n1", OTHER_SQLITE, 5);
    replaceDigests("n1", Map.of(4L, WRONG, 5L, WRONG));

    assertThatThrownBy(() -> restore(Target.LATEST, ALLOW_OTHER_SQLITE))
        .hasMessageContaining("at index 4 (archived with SQLite 3.1.0, replayed with SQLite")
        .hasMessageContaining(sqliteVersion())
        .hasMessageContaining("Restore with Lockstep 1 and SQLite 3.1.0")
        .hasMessageContaining("--to-index 3");

    assertThat(directory.resolve("restored")).isEmptyDirectory();
    assertThat(restore(Target.index(3), STRICT)).isEqualTo(3);
    assertThat(restore(Target.LATEST, IGNORE_DIGESTS)).isEqualTo(5);
  }

  @Test
  void archivesThatDisagreeAreLeftToTheOperator() throws Exception {
    archive("n1", sqliteVersion(), 5);
    archive("n2", sqliteVersion(), 4);
    replaceDigests("n1", Map.of(3L, Digest.ZERO, 4L, WRONG));

    assertThatThrownBy(() -> restore(Target.LATEST, STRICT))
        .hasMessageContaining("n1 between index 3 and 4")
        .hasMessageContaining("name the directory of another node's archive");
  }

  @Test
  void entriesWithoutDigestsFromAnotherSqliteNeedTheFlag() throws Exception {
    archive("n1", OTHER_SQLITE, 5);
    replaceDigests("n1", Map.of(2L, Digest.ZERO, 4L, Digest.ZERO, 5L, Digest.ZERO));

    assertThatThrownBy(() -> restore(Target.LATEST, STRICT))
        .hasMessageContaining("has no digests after index 3")
        .hasMessageContaining("--allow-other-sqlite");

    assertThat(restore(Target.index(3), STRICT)).isEqualTo(3);
    assertThat(restore(Target.LATEST, ALLOW_OTHER_SQLITE)).isEqualTo(5);
  }

  @Test
  void entriesWithoutDigestsFromTheSameSqliteNeedNoFlag() throws Exception {
    archive("n1", sqliteVersion(), 3);
    replaceDigests("n1", Map.of(2L, Digest.ZERO, 3L, Digest.ZERO));

    assertThat(restore(Target.LATEST, STRICT)).isEqualTo(3);
  }

  @Test
  void nodeWithAnotherSqliteMakesABaseBackup() throws Exception {
    archive("n1", OTHER_SQLITE, 2);

    try (Replica replica = openReplica(directory.resolve("n1"));
        Archive archive = open(placeOf("n1"), replica)) {
      archive.stateMachine().apply(List.of(entry(1), entry(2), entry(3)).iterator());

      await().atMost(PATIENCE).until(() -> baseOf(archive).equals("3"));
    }
    assertThat(ArchiveDirectory.bases(placeOf("n1")))
        .extracting(base -> base.manifest().sqliteVersion())
        .containsExactly(OTHER_SQLITE, sqliteVersion());
  }

  /** Writes an archive with a base backup of index 1, and the entries up to the last one. */
  private void archive(String node, String sqliteVersion, long last) throws Exception {
    ArchiveOptions daily = ArchiveOptions.of(placeOf(node).toString(), 86_400_000, 7);
    try (Replica replica = openReplica(directory.resolve(node));
        Archive archive = open(replica, daily, sqliteVersion)) {
      archive.stateMachine().apply(List.of(entry(1)).iterator());
      await().atMost(PATIENCE).until(() -> baseOf(archive).equals("1"));
      archive
          .stateMachine()
          .apply(LongStream.rangeClosed(2, last).mapToObj(TestArchives::entry).iterator());
    }
  }

  private void replaceDigests(String node, Map<Long, Digest> digests) throws IOException {
    List<ArchiveSegment.Entry> entries = entriesOf(node);
    entries.replaceAll(entry ->
        new ArchiveSegment.Entry(
            entry.previous(), entry.entry(), digests.getOrDefault(entry.index(), entry.digest())));
    try (ArchiveSegmentWriter writer =
        ArchiveSegmentWriter.create(placeOf(node), 0, "c1", "shop")) {
      writer.append(entries);
      writer.finish();
    }
  }

  private List<ArchiveSegment.Entry> entriesOf(String node) throws IOException {
    List<ArchiveSegment.Entry> entries = new ArrayList<>();
    try (ArchivedEntries archived = ArchivedEntries.after(placeOf(node), 0)) {
      for (ArchiveSegment.Entry entry = archived.next(); entry != null; entry = archived.next()) {
        entries.add(entry);
      }
    }
    return entries;
  }

  private Path placeOf(String node) {
    return directory.resolve("archive").resolve(node);
  }

  /** Returns the index of the restored state. */
  private long restore(Target target, Verification verification) throws IOException {
    Path file = Files.createDirectories(directory.resolve("restored")).resolve("data.db");
    Files.deleteIfExists(file);
    PointInTime moment =
        new PointInTime(
            directory.resolve("archive"), FileFetcher.NONE, target, verification, state -> {});
    return moment.run(moment.bases(), file).index();
  }
}
