package dev.lockstep.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which entries a restarted node may have committed and lost. */
final class CommitDoubtTest {
  @TempDir private Path directory;

  private CommitDoubt start(long boot, long lastIndex) throws IOException {
    CommitDoubt doubt = new CommitDoubt(directory.resolve("state"), boot);
    assertThat(doubt.covers(lastIndex + 1)).as("before the log is open").isTrue();
    doubt.logOpened(lastIndex, 0);
    assertThat(doubt.covers(lastIndex + 1)).isFalse();
    return doubt;
  }

  @Test
  void rebootPutsTheLogInDoubtButARestartDoesNot() throws IOException {
    start(-1, 0);
    assertThat(start(-1, 5).covers(1)).isFalse();
    assertThat(start(2, 5).covers(5)).isTrue();
    assertThat(start(2, 9).covers(5)).isTrue();
    assertThat(start(2, 9).covers(6)).isFalse();
  }

  @Test
  void diskThatReturnsFromAnotherMachineIsInDoubt() throws IOException {
    start(1, 0);
    // The other machine applies entries, and loses power before it has stored its own boot id.
    assertThat(new CommitDoubt(directory.resolve("state"), 2).covers(5)).isTrue();

    assertThat(start(1, 5).covers(5)).isTrue();
  }

  @Test
  void unknownBootIsAReboot() throws IOException {
    start(0, 0);
    assertThat(start(0, 5).covers(5)).isTrue();
  }

  @Test
  void faultNewStateAndUncertainCommitAreRemembered() throws IOException {
    start(1, 0).stateFailed();
    assertThat(start(1, 5).covers(5)).isTrue();
    CommitDoubt.forget(directory.resolve("state"));
    assertThat(start(1, 7).covers(7)).isTrue();
    start(1, 9).extendTo(8);
    assertThat(start(1, 9).covers(8)).isTrue();
  }
}
