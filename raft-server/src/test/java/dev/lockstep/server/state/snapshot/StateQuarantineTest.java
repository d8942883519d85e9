package dev.lockstep.server.state.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.lockstep.server.command.Digest;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.state.AppliedState;
import dev.lockstep.server.state.CrashingDisk;
import dev.lockstep.server.state.SetAside;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateDirectory;
import dev.lockstep.server.state.StateOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateQuarantineTest {
  @TempDir private Path directory;

  @Test
  void stateIsKeptWithItsNoteUntilTheOperatorDeletesIt() throws Exception {
    writeState(1, 7);
    states().note(Map.of("divergence.index", "5"));
    assertThat(status()).containsEntry("divergence.index", "5").doesNotContainKey("condemned.file");

    states().setAside("it differs");

    assertThat(directory.resolve("state")).doesNotExist();
    assertThat(status())
        .containsEntry("condemned.file", kept(1).resolve("data.db").toString())
        .containsEntry("condemned.reason", "it differs")
        .containsEntry("condemned.index", "7")
        .containsEntry("divergence.index", "5");
    new FileOperations().deleteTree(kept(1));
    assertThat(status()).isEqualTo(Map.of("condemned.bytes", "0"));
  }

  @Test
  void onlyTheLastTwoAreKept() throws Exception {
    for (int index = 1; index <= 3; index++) {
      writeState(1, index);
      states().setAside("it differs");
    }

    assertThat(allKept()).containsExactly(kept(2), kept(3));
    assertThat(status()).containsEntry("condemned.index", "3");
  }

  @Test
  void stateThatMayBeTheOnlyCopyOfAWriteIsNeverDeleted() throws Exception {
    writeState(1, 1);
    states().note(Map.of("divergence.leader", "unknown"));
    states().setAside("it differs");
    for (String reason :
        List.of(StateQuarantine.LOST_ENTRIES, StateQuarantine.OPERATORS_WISH, "a", "b", "c")) {
      writeState(1, 2);
      states().setAside(reason);
    }
    long all = Long.parseLong(status().get("condemned.bytes"));

    onFullDisk().makeRoom(all);

    assertThat(allKept()).containsExactly(kept(1), kept(2), kept(3), kept(5), kept(6));
    assertThat(allKept()).allMatch(copy -> Files.exists(copy.resolve("data.db")));
    assertThat(new SetAside(directory.resolve("condemned"), new FileOperations()).list())
        .extracting(copy -> copy.note().retention().name())
        .containsExactly("EXAMINE", "EXAMINE", "KEEP", "EXPENDABLE", "EXPENDABLE");
  }

  @Test
  void suchAStateStaysInPlaceIfItCannotBeMoved() throws Exception {
    Path file = writeState(1, 7);
    Files.createFile(directory.resolve("condemned"));

    assertThatIOException().isThrownBy(() -> states().setAside(StateQuarantine.LOST_ENTRIES));

    assertThat(file).isNotEmptyFile();
  }

  @Test
  void emptyStateOfANodeThatWaitsIsNotKept() throws Exception {
    writeState(1, 0);

    states().setAside("it differs");

    assertThat(allKept()).isEmpty();
  }

  @Test
  void damagedFileIsKeptAsItIs() throws Exception {
    Path file = writeState(1, 7);
    Files.writeString(file, "no database".repeat(100));

    states().setAside("it is damaged");

    assertThat(kept(1).resolve("data.db")).hasContent("no database".repeat(100));
    assertThat(status()).doesNotContainKey("condemned.index");
  }

  @Test
  void crashAtAnyStepKeepsTheStateOnce() throws Exception {
    Path root = directory;
    boolean crashed = true;
    for (int operations = 0; crashed; operations++) {
      directory = root.resolve("crash-" + operations);
      writeState(1, 3);
      writeState(2, 7);
      try {
        states(new CrashingDisk(operations)).setAside("it differs");
        crashed = false;
      } catch (CrashingDisk.Crash e) {
        states().setAside("it differs");
      }

      assertThat(allKept()).as("after %d operations", operations).containsExactly(kept(1));
      assertThat(status()).containsEntry("condemned.index", "7");
      assertThat(kept(1).resolve("data.db")).isNotEmptyFile();
      assertThat(directory.resolve("state")).doesNotExist();
    }
  }

  @Test
  void stateIsKeptAlthoughTheDiskHasNoRoomForItsNote() throws Exception {
    Path file = writeState(1, 7);
    Files.createDirectory(file.resolveSibling(SetAside.NOTE + ".new"));

    states().setAside("it differs");

    assertThat(status()).containsEntry("condemned.file", kept(1).resolve("data.db").toString());
  }

  @Test
  void statesGiveWayToTheNewStateOnlyAsFarAsThatHelps() throws Exception {
    for (int index = 1; index <= 2; index++) {
      writeState(1, index);
      states().setAside("it differs");
    }
    long both = Long.parseLong(status().get("condemned.bytes"));
    StateQuarantine onFullDisk = onFullDisk();

    onFullDisk.makeRoom(both + 1);
    assertThat(kept(1).resolve("data.db")).exists();

    onFullDisk.makeRoom(1);
    assertThat(kept(1).resolve("data.db")).doesNotExist();
    assertThat(kept(2).resolve("data.db")).exists();

    onFullDisk.makeRoom(both);
    assertThat(status()).containsEntry("condemned.file", "").containsEntry("condemned.index", "2");
  }

  /** Returns a quarantine whose disk has only the room that it frees. */
  private StateQuarantine onFullDisk() {
    long used = Long.parseLong(status().get("condemned.bytes"));
    return states(
        new FileOperations() {
          @Override
          public long usableBytes(Path ignored) {
            return used - Long.parseLong(status().get("condemned.bytes"));
          }

          @Override
          public long totalBytes(Path ignored) {
            return 0;
          }
        });
  }

  private Path writeState(int generation, long index) throws IOException, SQLException {
    Path state = directory.resolve("state");
    Path file = Files.createDirectories(state.resolve("" + generation)).resolve("data.db");
    StateConnection.create(file, "c1", "shop");
    try (StateConnection connection =
        StateConnection.open(file, new StateOptions(state, "c1", "shop"))) {
      connection.writeApplied(new AppliedState(index, 1, 0, Digest.ZERO));
    }
    return file;
  }

  private StateQuarantine states() {
    return states(new FileOperations());
  }

  private StateQuarantine states(FileOperations disk) {
    return new StateQuarantine(
        directory.resolve("condemned"), directory.resolve("state"), "shop", () -> "h1", disk);
  }

  private Map<String, String> status() {
    Map<String, String> values = new HashMap<>();
    states().describe(values);
    return values;
  }

  private Path kept(int number) {
    return directory.resolve("condemned").resolve("" + number);
  }

  private List<Path> allKept() throws IOException {
    return StateDirectory.numberedIn(directory.resolve("condemned"));
  }
}
