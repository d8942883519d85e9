package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code install.sh} of {@code lockstep init}, with an archive whose program does nothing. */
@Tag("slow")
@Tag("release")
final class InstallScriptIT {
  private static final String INSTALL = "ssh -t db1 sudo sh db1/install.sh ";
  private static final String DISTRIBUTION = "lockstep-1.tar.gz";

  @TempDir private Path directory;
  private SimulatedMachines machines;

  @BeforeEach
  void copyFilesToTheMachine() throws Exception {
    machines = new SimulatedMachines(directory.resolve("machines"));
    assertThat(
            Main.commandLine()
                .execute("init", "db1", "db2", "--dir=" + directory.resolve("cluster")))
        .isZero();
    run(
        0,
        """
        mkdir -p lockstep-1/bin
        echo '#!/bin/sh' > lockstep-1/bin/lockstep
        chmod +x lockstep-1/bin/lockstep
        tar -czf lockstep-1.tar.gz lockstep-1
        scp -r cluster/db1 cluster/db2 lockstep-1.tar.gz db1:
        """);
  }

  @Test
  void onlyRootAndTheServiceCanReadSecrets() throws Exception {
    run(0, INSTALL + DISTRIBUTION);

    for (String secret : List.of("etc/lockstep/node.key", "etc/lockstep/admin-password")) {
      assertThat(Files.getPosixFilePermissions(file(secret)))
          .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
      assertThat(file("commands")).content().contains("chown root:lockstep " + file(secret));
    }
  }

  @Test
  void secondRunReplacesTheCertificateAddsWhatIsMissingAndKeepsTheRest() throws Exception {
    run(0, INSTALL + DISTRIBUTION);
    Files.writeString(file("etc/lockstep/lockstep.properties"), "edited");
    Files.writeString(file("home/db1/node.crt"), "renewed");
    Files.delete(file("etc/systemd/system/lockstep.service"));

    assertThat(run(0, INSTALL)).contains("lockstep.properties, which differs");

    assertThat(file("etc/lockstep/lockstep.properties")).hasContent("edited");
    assertThat(file("etc/lockstep/node.crt")).hasContent("renewed");
    assertThat(file("etc/systemd/system/lockstep.service")).exists();
    assertThat(file("commands")).content().containsOnlyOnce("useradd");
  }

  @Test
  void onlyTheFirstInstallationOfTheFirstNodeAsksForAFounding() throws Exception {
    Path request = file("var/lib/lockstep/node.founding");
    run(0, INSTALL + DISTRIBUTION);
    assertThat(request).exists();
    Files.delete(request);

    run(0, INSTALL);
    run(
        0,
        "scp -r cluster/db2 lockstep-1.tar.gz db2:; ssh -t db2 sudo sh db2/install.sh "
            + DISTRIBUTION);

    assertThat(request).doesNotExist();
    assertThat(machines.file("db2", "var/lib/lockstep")).doesNotExist();
  }

  @Test
  void volumeOfTheDataIsRecordedOnce() throws Exception {
    Path volume = Path.of("/dev/shm");
    assumeTrue(Files.isDirectory(volume), "a second file system");
    Files.createDirectories(file("var"));
    Files.createSymbolicLink(file("var/lib"), volume);
    String install = "ssh -t db1 sudo sh db2/install.sh ";

    run(0, install + DISTRIBUTION);

    assertThat(run(0, install)).doesNotContain("differs");
    assertThat(file("etc/lockstep/lockstep.properties"))
        .content()
        .containsOnlyOnce("data-mount")
        .endsWith("\ndata-mount = " + volume.toRealPath() + "\n");
  }

  @Test
  void rootFileSystemIsNoVolume() throws Exception {
    run(0, INSTALL + DISTRIBUTION);

    assertThat(file("etc/lockstep/lockstep.properties"))
        .hasSameTextualContentAs(file("home/db1/lockstep.properties"));
  }

  @Test
  void anotherNodesMachineIsLeftAlone() throws Exception {
    run(0, INSTALL + DISTRIBUTION);

    assertThat(run(1, "ssh -t db1 sudo sh db2/install.sh")).contains("belongs to another node");

    assertThat(file("etc/lockstep/node.crt")).hasSameTextualContentAs(file("home/db1/node.crt"));
  }

  @Test
  void wrongDistributionAndOldDataAreRefusedBeforeAnyChange() throws Exception {
    assertThat(run(1, INSTALL)).contains("give the path of lockstep-VERSION.tar.gz");
    assertThat(run(1, INSTALL + "db1/ca.crt")).contains("is not a distribution of Lockstep");
    Files.createDirectories(file("var/lib/lockstep/shop"));
    assertThat(run(1, INSTALL + DISTRIBUTION)).contains("has the data of another node");

    assertThat(file("etc")).isEmptyDirectory();
    assertThat(file("opt")).doesNotExist();
  }

  private Path file(String path) {
    return machines.file("db1", path);
  }

  private String run(int exitCode, String commands) throws Exception {
    Installation.Run run =
        Installation.run(directory, machines.environment(), "sh", "-ec", commands);
    assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
    return run.out() + run.err();
  }
}
