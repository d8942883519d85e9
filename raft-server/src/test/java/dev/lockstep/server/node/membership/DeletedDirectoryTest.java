package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ClusterMember.Role;
import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.TestNodes;
import dev.lockstep.server.node.directory.DataDirectory;
import dev.lockstep.server.state.MemberList;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A data directory that vanishes under a running member. */
final class DeletedDirectoryTest {
  @TempDir Path root;

  @Test
  void founderThatRestartsDuringItsRepairStillKnowsItsCluster() throws Exception {
    NodeConfig config = TestNodes.single(root.resolve("data"));
    try (DataDirectory directory = DataDirectory.open(config)) {
      Members members = Members.load(config, directory);
      ClusterMember joined = new ClusterMember("joined", "127.0.0.1", 1, 2, Role.VOTER, "other");
      members.membersChanged(
          new MemberList(
              members.identity().clusterId(), 5, List.of(members.own(Role.VOTER), joined)));
      new FileOperations().deleteTree(config.dataDirectory());

      assertThatThrownBy(directory::allowDatabases).hasMessageContaining("is missing");
      members.restoreFiles();
    }

    try (DataDirectory directory = DataDirectory.open(config)) {
      Members restarted = Members.load(config, directory);
      assertThat(restarted.list().version()).isEqualTo(5);
      assertThat(restarted.isAlone()).isFalse();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void nothingIsWrittenBeneathAVolumeThatIsNotMounted() throws Exception {
    Path volume = Files.createTempDirectory(Path.of("/dev/shm"), "volume");
    try {
      assumeFalse(
          Files.getAttribute(volume, "unix:dev").equals(Files.getAttribute(root, "unix:dev")));
      Path mountPoint = Files.createSymbolicLink(root.resolve("mounted"), volume);
      NodeConfig config = TestNodes.single(mountPoint.resolve("data"));
      try (DataDirectory directory = DataDirectory.open(config)) {
        Members members = Members.load(config, directory);
        Files.delete(mountPoint);

        assertThatThrownBy(members::restoreFiles).hasMessageContaining("mount its volume");
        assertThat(mountPoint).doesNotExist();
      }
    } finally {
      new FileOperations().deleteTree(volume);
    }
  }
}
