package dev.lockstep.server.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VoteLogTest {
  @TempDir private Path directory;
  private long applied;

  @Test
  void votesSurviveRestartsAndATornWrite() throws IOException {
    VoteLog log = open();
    log.store(Map.of(1L, 11L, 2L, 12L));
    log.store(Map.of(2L, Votes.VOID));
    Files.write(directory.resolve("state.votes"), new byte[33], StandardOpenOption.APPEND);
    open().store(Map.of(3L, 13L));

    assertThat(open().between(1, 9)).isEqualTo(Map.of(1L, 11L, 2L, Votes.VOID, 3L, 13L));
  }

  /** After a failed sync, the votes may exist only in the page cache. */
  @Test
  void votesAreWrittenAgainBeforeTheyAreTrusted() throws IOException {
    open().store(Map.of(1L, 11L));
    Path file = Files.setLastModifiedTime(directory.resolve("state.votes"), FileTime.fromMillis(0));

    assertThat(open().between(1, 9)).isEqualTo(Map.of(1L, 11L));

    assertThat(Files.getLastModifiedTime(file).toMillis()).isPositive();
  }

  @Test
  void voteThatWasNotStoredIsNotReported() throws IOException {
    Files.createDirectories(directory.resolve("state.votes.new/obstacle"));
    VoteLog log = open();

    assertThat(log.store(Map.of(1L, 11L))).isFalse();
    assertThat(log.between(1, 9)).isEmpty();
  }

  @Test
  void onlyOldVotesOnAppliedEntriesAreForgotten() throws IOException {
    VoteLog log = open();
    log.store(Map.of(1L, 1L));
    applied = VoteLog.KEPT + 10;
    log.store(
        LongStream.rangeClosed(2, 2 * applied).boxed().collect(Collectors.toMap(i -> i, i -> i)));

    assertThat(open().forgottenUpTo()).isEqualTo(10);
    assertThat(open().between(1, 12)).containsOnlyKeys(11L, 12L);
  }

  private VoteLog open() throws IOException {
    return new VoteLog(directory.resolve("state"), () -> applied);
  }
}
