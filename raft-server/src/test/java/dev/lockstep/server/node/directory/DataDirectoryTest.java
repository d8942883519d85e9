package dev.lockstep.server.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.node.NodeStartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class DataDirectoryTest {
  @Test
  void newVolumeIsAsGoodAsAnEmptyDirectory(@TempDir Path path) throws Exception {
    Files.createDirectory(path.resolve("lost+found"));

    try (DataDirectory directory = DataDirectory.openNew(path)) {
      assertThat(directory.identity()).isNull();
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void newDirectoryIsForItsOwnerAlone(@TempDir Path path) throws Exception {
    Path data = path.resolve("data");

    DataDirectory.openNew(data).close();

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data)))
        .isEqualTo("rwx------");
  }

  @Test
  void directoryWithOtherFilesIsRefused(@TempDir Path path) throws Exception {
    Files.createFile(path.resolve("letter.txt"));

    assertThatThrownBy(() -> DataDirectory.openNew(path))
        .isInstanceOf(NodeStartException.class)
        .hasMessageContaining("letter.txt");
  }
}
