package dev.lockstep.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.backup.BackupManifest.Form;
import dev.lockstep.server.backup.PointInTime.Target;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.state.AppliedState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PointInTimeTest {
  @TempDir Path directory;
  private String cluster = "c1";

  @Test
  void archiveThatGoesFarthestComesFirst() throws Exception {
    archive("n1", 1, 5);
    base("n1", 4, Instant.EPOCH.plusSeconds(10));
    archive("n2", 1, 9);
    base("n2", 2, Instant.EPOCH);

    assertThat(nodes()).containsExactly("n2", "n1");
  }

  @Test
  void clusterWithTheNewestBaseCountsHoweverFarAFormerOneWent() throws Exception {
    archive("former", 1, 9);
    base("former", 8, Instant.EPOCH);
    archive("n1", 100, 5);
    base("n1", 2, Instant.EPOCH.plusSeconds(10));

    assertThat(nodes()).containsExactly("n1");
  }

  /** The later one may be one that somebody has founded with empty nodes, by mistake. */
  @Test
  void clusterCountsThatWasThereAtTheMoment() throws Exception {
    archive("former", 1, 9);
    base("former", 8, Instant.EPOCH);
    archive("n1", 100, 5);
    base("n1", 2, Instant.EPOCH.plusSeconds(10));

    assertThat(nodes(Target.time(Instant.EPOCH.plusSeconds(9)))).containsExactly("former");
    assertThat(nodes(Target.time(Instant.EPOCH.plusSeconds(10)))).containsExactly("n1");
  }

  @Test
  void clustersOfDifferentNamesAreNotGuessedAt() throws Exception {
    cluster = "shop";
    base("shop/n1", 8, Instant.EPOCH);
    cluster = "staff";
    base("staff/n1", 2, Instant.EPOCH.plusSeconds(10));

    assertThatThrownBy(this::nodes)
        .isInstanceOf(BackupException.class)
        .hasMessageContaining("several clusters, shop, staff: give the directory of one of them")
        .hasMessageContaining(directory.resolve("shop").toString());
    assertThat(nodes(directory.resolve("shop"), Target.LATEST)).containsExactly("shop/n1");
  }

  private Iterable<String> nodes() throws Exception {
    return nodes(Target.LATEST);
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
    new BackupManifest(
            Form.STATE,
            cluster,
            "shop",
            node,
            new AppliedState(index, 1, 0, Digest.ZERO),
            time,
            0,
            "0".repeat(64),
            "3",
            "1")
        .write(BackupManifest.pathFor(file));
  }
}
