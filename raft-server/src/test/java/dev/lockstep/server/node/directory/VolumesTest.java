package dev.lockstep.server.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.cli.CommandRun;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.TestNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
final class VolumesTest {
  @TempDir private Path root;

  @Test
  void mountPointIsOnAnotherDeviceThanItsParent() throws Exception {
    Volumes.requireMounted(Path.of("/proc"));
    Volumes.requireMounted(Path.of("/"));

    assertThatThrownBy(() -> Volumes.requireMounted(root.resolve("missing")))
        .hasMessageContaining("nothing is mounted");
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "found"})
  void nodeWritesNothingWhileItsVolumeIsNotMounted(String command) throws Exception {
    Path data = Files.createDirectory(root.resolve("data"));
    Path settings =
        Files.writeString(root.resolve("settings"), "data = " + data + "\ndata-mount = " + data);

    CommandRun run = CommandRun.of(command, "--config", settings.toString());

    assertThat(run.err()).contains("nothing is mounted at " + data);
    assertThat(run.exitCode()).as("a supervisor tries again").isEqualTo(1);
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void identityIsNotWrittenIntoADirectoryThatHasTakenThePlace() throws Exception {
    NodeConfig config = TestNodes.single(root);
    Path data = config.dataDirectory();
    DataDirectory.open(config).close();
    Identity onVolume = DataDirectory.identityIn(data);
    Path volume = Files.move(data, root.resolve("volume"));
    try (DataDirectory directory = DataDirectory.open(config)) {
      new FileOperations().deleteTree(data);
      assertThat(directory.displacement()).as("merely deleted").isEmpty();

      Files.move(volume, data);

      assertThatThrownBy(() -> directory.become(directory.identity()))
          .hasMessageContaining("no longer the directory that was opened");
      assertThat(DataDirectory.identityIn(data)).isEqualTo(onVolume);
    }
  }
}
