package dev.lockstep.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.History;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.backup.BackupManifest.Form;
import dev.lockstep.server.backup.PointInTime.Target;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PointInTimeTest {
  private static final History ORIGINAL = History.of("h1");

  @TempDir Path directory;
  @TempDir Path work;
  private String cluster = "c1";

  /** What the next base backups record; null as in versions up to 0.3.0. */
  private History history;

  @Test
  void archiveThatGoesFarthestComesFirst() throws Exception {
    archive("n1", 1, 5);
    base("n1", 4, Instant.EPOCH.plusSeconds(10));
    archive("n2", 1, 9);
    base("n2", 2, Instant.EPOCH);

    assertThat(nodes()).containsExactly("n2", "n1");
  }

  @Test
  void archivesWithoutIdsThatShareNoEntryAreNotGuessedAt() throws Exception {
    archive("former", 1, 9);
    base("former", 8, Instant.EPOCH);
    archive("n1", 100, 5);
    base("n1", 2, Instant.EPOCH.plusSeconds(10));

    assertThatThrownBy(this::nodes)
        .hasMessageContaining("former  shop of cluster c1, 1970-01-01T00:00:00Z to")
        .hasMessageContaining("up to index 9, last base backup 0.00 MiB")
        .hasMessageContaining("n1  shop of cluster c1, 1970-01-01T00:00:10Z to")
        .hasMessageContaining("--history");
    assertThat(nodes(new HistoryChoice(List.of("for"), ""))).containsExactly("former");
  }

  @Test
  void briefMemberDoesNotHideLaterWrites() throws Exception {
    history = ORIGINAL;
    archive("n1", 1, 9);
    base("n1", 2, Instant.EPOCH);
    base("brief", 5, Instant.EPOCH.plusSeconds(10));

    assertThat(nodes()).containsExactly("n1", "brief");
  }

  @Test
  void onlyARecordedReplacementRetiresAHistory() throws Exception {
    history = ORIGINAL;
    base("original", 8, Instant.EPOCH);
    history = ORIGINAL.restored("copy", 10_000, 8, false);
    base("restored", 9, Instant.EPOCH.plusSeconds(10));
    assertThatThrownBy(this::nodes).hasMessageContaining("several histories");
    assertThat(nodes(new HistoryChoice(List.of(), "copy"))).containsExactly("original");

    history = history.withAncestor(ORIGINAL, 8, true);
    base("restored", 10, Instant.EPOCH.plusSeconds(20));

    assertThat(nodes()).containsExactly("restored");
    assertThat(nodes(Target.time(Instant.EPOCH.plusSeconds(9)))).containsExactly("original");
    assertThat(nodes(new HistoryChoice(List.of("h1"), ""))).containsExactly("original");
    assertThat(ArchivedHistories.earlier(root(), directory.getFileName().toString(), "copy"))
        .isEmpty();
    assertThat(ArchivedHistories.earlier(root(), directory.getFileName().toString(), "new"))
        .singleElement()
        .asString()
        .startsWith("copy  shop");
  }

  @Test
  void survivorOfARecoveryHasTwoHistoriesInOneDirectory() throws Exception {
    history = ORIGINAL;
    archive("lost", 1, 7);
    base("lost", 2, Instant.EPOCH);
    archive("survivor", 1, 9);
    base("survivor", 2, Instant.EPOCH);
    history = ORIGINAL.recovered("alone", 10_000).branchedAt(4);
    base("survivor", 6, Instant.EPOCH.plusSeconds(10));

    assertThat(nodes()).containsExactly("survivor");
    assertThat(nodes(new HistoryChoice(List.of("h1"), ""))).containsExactly("lost", "survivor");
  }

  @Test
  void archiveThatSpansTheUpgradeIsOneHistory() throws Exception {
    archive("gone", 1, 3);
    base("gone", 1, Instant.EPOCH);
    archive("n1", 1, 9);
    base("n1", 2, Instant.EPOCH.plusSeconds(1));
    history = ORIGINAL;
    base("n1", 6, Instant.EPOCH.plusSeconds(10));
    base("joined", 7, Instant.EPOCH.plusSeconds(20));

    assertThat(nodes()).containsExactly("n1", "joined", "gone");
    assertThat(nodes(Target.index(3))).containsExactly("n1", "gone");
  }

  /** The later one may be one that somebody has founded with empty nodes, by mistake. */
  @Test
  void clusterCountsThatWasThereAtTheMoment() throws Exception {
    archive("former", 1, 9);
    base("former", 8, Instant.EPOCH);
    archive("n1", 100, 5);
    base("n1", 2, Instant.EPOCH.plusSeconds(10));

    assertThat(nodes(Target.time(Instant.EPOCH.plusSeconds(9)))).containsExactly("former");
    assertThatThrownBy(() -> nodes(Target.time(Instant.EPOCH.plusSeconds(10))))
        .hasMessageContaining("several histories");
  }

  @Test
  void clustersOfDifferentNamesAreNotGuessedAt() throws Exception {
    cluster = "shop";
    base("shop/n1", 8, Instant.EPOCH);
    cluster = "staff";
    base("staff/n1", 2, Instant.EPOCH.plusSeconds(10));

    assertThatThrownBy(this::nodes)
        .isInstanceOf(BackupException.class)
        .hasMessageContaining("shop of cluster shop")
        .hasMessageContaining("shop of cluster staff");
    assertThat(nodes(directory.resolve("shop"), Target.LATEST)).containsExactly("shop/n1");
  }

  /** Somebody has dropped all tables, and asks for a moment before that. */
  @Test
  void emptiedDatabaseCanBeMeantByAnEarlierMoment() throws Exception {
    history = ORIGINAL;
    base("former", 8, Instant.EPOCH);
    history = ORIGINAL.restored("own", 10_000, 8, true);
    base("own", 9, Instant.EPOCH.plusSeconds(10));

    ArchivedHistory chosen =
        new ArchivedDatabases(directory, FileFetcher.NONE)
            .named(
                "",
                new HistoryChoice(List.of(), "own"),
                Target.time(Instant.EPOCH.plusSeconds(20)));

    assertThat(chosen.id()).isEqualTo("own");
  }

  /** The other node has deleted its base backups from before the moment. */
  @Test
  void formerNodeDoesNotStandInForAMomentAfterItsEnd() throws Exception {
    history = ORIGINAL;
    wholeBase("former", 2, 5);
    wholeBase("n1", 9, 20_000);
    PointInTime restore =
        new PointInTime(
            directory, FileFetcher.NONE, Target.time(Instant.ofEpochMilli(10_000)), state -> {});

    assertThatThrownBy(() -> restore.run(restore.bases(), work.resolve("restored.db")))
        .isInstanceOf(MissingEntriesException.class);
  }

  @Test
  void formerNodeDoesNotStandInForADamagedOne() throws Exception {
    history = ORIGINAL;
    wholeBase("former", 2, 5);
    Files.writeString(wholeBase("n1", 9, 20_000), "damaged");
    PointInTime restore = new PointInTime(directory, FileFetcher.NONE, Target.LATEST, state -> {});

    assertThatThrownBy(() -> restore.run(restore.bases(), work.resolve("restored.db")))
        .isInstanceOf(BackupException.class);
  }

  private Iterable<String> nodes() throws Exception {
    return nodes(Target.LATEST);
  }

  private ArchiveOptions root() {
    return ArchiveOptions.of(directory.getParent().toString(), 1, 1);
  }

  private Iterable<String> nodes(HistoryChoice choice) throws Exception {
    ArchivedHistory chosen =
        new ArchivedDatabases(directory, FileFetcher.NONE).named("", choice, Target.LATEST);
    return new PointInTime(directory, FileFetcher.NONE, Target.LATEST, state -> {})
        .bases(chosen).stream().map(base -> base.manifest().node()).toList();
  }

  private Iterable<String> nodes(Target target) throws Exception {
    return nodes(directory, target);
  }

  private static Iterable<String> nodes(Path archive, Target target) throws Exception {
    return new PointInTime(archive, FileFetcher.NONE, target, state -> {})
        .bases().stream().map(base -> base.manifest().node()).toList();
  }

  /** The entries 1 to last of a log that has sessions of its own. */
  private void archive(String node, long log, long last) throws Exception {
    try (EntryArchive archive =
        new EntryArchive(
            directory.resolve(node), EntryArchive.Kind.ARCHIVE, "c1", "shop", index -> {})) {
      archive.start();
      for (long index = 1; index <= last; index++) {
        byte[] command = new OpenSession("shop", new SessionId(log, index), 5).encode();
        archive.offer(new CommittedEntry(index, 1, command, null), Digest.ZERO);
      }
    }
  }

  /** Its manifest; nobody reads the file. */
  private void base(String node, long index, Instant time) throws Exception {
    Path file = ArchiveDirectory.baseFile(Files.createDirectories(directory.resolve(node)), index);
    Files.createFile(file);
    manifest(file, node, new AppliedState(index, 1, 0, Digest.ZERO), time);
  }

  private Path wholeBase(String node, long index, long clockMillis) throws Exception {
    Path file = ArchiveDirectory.baseFile(Files.createDirectories(directory.resolve(node)), index);
    AppliedState state = new AppliedState(index, 1, clockMillis, Digest.ZERO);
    StateConnection.create(file, cluster, "shop");
    try (StateConnection connection =
        StateConnection.open(file, new StateOptions(work, cluster, "shop"))) {
      connection.writeApplied(state);
    }
    manifest(file, node, state, Instant.ofEpochMilli(clockMillis));
    return file;
  }

  private void manifest(Path file, String node, AppliedState state, Instant time) throws Exception {
    new BackupManifest(
            Form.STATE,
            cluster,
            "shop",
            node,
            state,
            time,
            Files.size(file),
            BackupManifest.sha256Of(file),
            "3",
            "1",
            Map.of(),
            Optional.ofNullable(history))
        .write(BackupManifest.pathFor(file));
  }
}
