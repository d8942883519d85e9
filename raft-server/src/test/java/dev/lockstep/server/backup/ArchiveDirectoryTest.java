package dev.lockstep.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.FixContent;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.log.CommittedEntry;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ArchiveDirectoryTest {
  private static final Command CHECK = new FixContent("shop");

  @TempDir Path directory;

  @Test
  void logsAreToldApartByTheirSessions() throws Exception {
    Command session = new OpenSession("shop", new SessionId(1, 2), 5);
    Path whole = archive("whole", 0, List.of(CHECK, session, CHECK));
    Path later = archive("later", 1, List.of(session, CHECK));
    Path other =
        archive("other", 0, List.of(CHECK, new OpenSession("shop", new SessionId(3, 4), 5)));
    Path undecided = archive("undecided", 0, List.of(CHECK));

    assertThat(ArchiveDirectory.areOfOneLog(whole, later, FileFetcher.NONE)).isTrue();
    assertThat(ArchiveDirectory.areOfOneLog(later, whole, FileFetcher.NONE)).isTrue();
    assertThat(ArchiveDirectory.areOfOneLog(whole, other, FileFetcher.NONE)).isFalse();
    assertThat(ArchiveDirectory.areOfOneLog(whole, undecided, FileFetcher.NONE)).isFalse();
  }

  @Test
  void logsThatWereRaisedToTheSameFormatMayBeTwo() throws Exception {
    Command raise = new RaiseFormat("shop", 2);
    Path one = archive("one", 5, List.of(raise, new OpenSession("shop", new SessionId(1, 2), 5)));
    Path other =
        archive("other", 5, List.of(raise, new OpenSession("shop", new SessionId(3, 4), 5)));

    assertThat(ArchiveDirectory.areOfOneLog(one, other, FileFetcher.NONE)).isFalse();
  }

  @Test
  void databaseIdDecidesIfThereIsNoSessionToCompare() throws Exception {
    Path left = archive(ArchivedDatabases.pathOf("c1", "a", "n1"), 0, List.of(CHECK));
    Path stayed = archive(ArchivedDatabases.pathOf("c1", "a", "n2"), 0, List.of(CHECK, CHECK));
    Path recreated = archive(ArchivedDatabases.pathOf("c1", "b", "n1"), 0, List.of(CHECK));

    assertThat(ArchiveDirectory.areOfOneLog(left, stayed, FileFetcher.NONE)).isTrue();
    assertThat(ArchiveDirectory.areOfOneLog(left, recreated, FileFetcher.NONE)).isFalse();
  }

  private Path archive(String name, long after, List<Command> commands) throws Exception {
    Path path = directory.resolve(name);
    try (EntryArchive archive =
        new EntryArchive(path, EntryArchive.Kind.ARCHIVE, "c1", "shop", index -> {})) {
      archive.start();
      archive.skipTo(after);
      long index = after;
      for (Command command : commands) {
        archive.offer(new CommittedEntry(++index, 1, command.encode(), null), Digest.ZERO);
      }
    }
    return path;
  }
}
