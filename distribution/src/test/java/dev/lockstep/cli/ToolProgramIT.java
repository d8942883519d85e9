package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ToolProgramIT {
  @TempDir private Path directory;

  /** Running the tests must not download hundreds of megabytes of programs. */
  @Test
  void programThatIsNotThereIsNotInstalledByTheTests() throws Exception {
    Path cache = directory.resolve("cache");

    Installation.Run run =
        Installation.run(
            ToolProgram.ROOT,
            Map.of("PATH", directory.toString(), "XDG_CACHE_HOME", cache.toString()),
            "/bin/bash",
            ".ci/program",
            "weed");

    assertThat(run.err()).contains("weed is not installed: .ci/program --install weed");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(cache).doesNotExist();
  }
}
