package dev.lockstep.testkit.soak;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.FaultyFsync;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The soak test with all its clients and checks, in six rounds. Events end each round, not times,
 * so a slow machine only takes longer. {@code -Dlockstep.soak.seed=N} chooses another seed.
 */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
final class ShortSoakIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void everyAnswerIsTrueUnderFaultsOfNodesAndClients() throws IOException {
    long seed = Long.getLong("lockstep.soak.seed", 1);

    SoakReport report =
        Soak.run(
            SoakOptions.parse(
                "--seed=" + seed,
                "--faults=KILL,WIPE,CUT,RECOVER" + (FaultyFsync.hasCompiler() ? ",HUNG_DISK" : ""),
                "--calm-seconds=0",
                "--fault-seconds=0",
                "--rate=2",
                // On a busy machine, a shorter timeout causes one election after another.
                "--node-option=--election-timeout-millis=3000",
                "--directory=" + directory.resolve("soak")));

    assertThat(report.passed()).as("seed %s in %s:%n%s", seed, directory, report.text()).isTrue();
  }
}
