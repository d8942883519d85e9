package dev.lockstep.server.log.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.SnapshotRules;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotReplacementTest {
  @Test
  void failureKeepsTheFormerSnapshot(@TempDir Path directory) throws Exception {
    LogOptions.Member member = new LogOptions.Member("n1", "127.0.0.1", 1);
    LogOptions options =
        new LogOptions("shop", "n1", List.of(member), directory, 750, SnapshotRules.DEFAULT, 1);
    LogMembers members =
        new LogMembers(Set.of(new LogMembers.Address(member.host(), member.port())), Set.of());
    Path copy = Files.createDirectory(directory.resolve("copy"));
    Files.writeString(copy.resolve("data.db"), "former");
    SnapshotReplacement.run(options, copy, 10, 1, members);

    assertThatThrownBy(
            () -> SnapshotReplacement.run(options, directory.resolve("missing"), 20, 1, members))
        .isInstanceOf(NoSuchFileException.class);

    Path snapshots = EngineOptions.snapshotsOf(options);
    assertThat(snapshots.toFile().list()).containsExactly("snapshot_10");
    assertThat(snapshots.resolve("snapshot_10/state/data.db")).hasContent("former");
  }
}
