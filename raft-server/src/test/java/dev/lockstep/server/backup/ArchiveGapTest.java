package dev.lockstep.server.backup;

import static dev.lockstep.server.backup.TestArchives.baseOf;
import static dev.lockstep.server.backup.TestArchives.entry;
import static dev.lockstep.server.backup.TestArchives.open;
import static dev.lockstep.server.backup.TestArchives.openReplica;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.state.SkippedEntries;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is killed between a gap in its archive and the base backup that makes up for it. */
final class ArchiveGapTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir Path directory;

  @Test
  void baseBackupIsMadeThatAKilledNodeStillOwed() throws Exception {
    Path archived = directory.resolve("archive");
    try (Replica replica = openReplica(directory.resolve("state"))) {
      try (Archive archive = open(archived, replica)) {
        archive.stateMachine().apply(List.of(entry(1)).iterator());
        await().atMost(PATIENCE).until(() -> baseOf(archive).equals("1"));
      }
      replica.apply(List.of(entry(2), entry(3)).iterator());
      try (EntryArchive killed =
          new EntryArchive(archived, EntryArchive.Kind.ARCHIVE, "c1", "shop", gap -> {})) {
        killed.start();
        killed.skipTo(2);
        killed.offer(entry(3), Digest.ZERO);
      }

      try (Archive archive = open(archived, replica)) {
        await().atMost(PATIENCE).until(() -> baseOf(archive).equals("3"));
      }
    }
  }

  /** A restore would run it, and not survive it either. */
  @Test
  void baseBackupIsMadeBehindAnEntryThatIsSkipped() throws Exception {
    Path archived = directory.resolve("archive");
    Path state = directory.resolve("state");
    try (Replica replica = openReplica(state);
        Archive archive = open(archived, replica)) {
      archive.stateMachine().apply(List.of(entry(1)).iterator());
      await().atMost(PATIENCE).until(() -> baseOf(archive).equals("1"));
    }
    SkippedEntries.add(state, 2);

    try (Replica replica = openReplica(state);
        Archive archive = open(archived, replica)) {
      archive.stateMachine().apply(List.of(entry(2)).iterator());
      await().atMost(PATIENCE).until(() -> baseOf(archive).equals("2"));
    }
  }
}
