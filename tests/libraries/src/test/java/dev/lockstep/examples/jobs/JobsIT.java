package dev.lockstep.examples.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("release")
final class JobsIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  /** But for which node leads, which differs each time. */
  @Test
  void programPrintsWhatTheReadmeSays() throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Jobs.run(directory, new PrintStream(output, true, StandardCharsets.UTF_8));

    assertThat(withoutNodes(Files.readString(Path.of("../../examples/jobs/README.md"))))
        .contains(withoutNodes(output.toString(StandardCharsets.UTF_8)));
  }

  private static String withoutNodes(String text) {
    return text.replaceAll("\\bn\\d\\b", "#");
  }
}
