package dev.lockstep.examples.outbox;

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
final class OutboxIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  /** Ignores the numbers, which differ between runs. */
  @Test
  void programPrintsWhatTheReadmeSays() throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Outbox.run(directory, new PrintStream(output, true, StandardCharsets.UTF_8));

    assertThat(withoutNumbers(Files.readString(Path.of("../../examples/outbox/README.md"))))
        .contains(withoutNumbers(output.toString(StandardCharsets.UTF_8)));
  }

  private static String withoutNumbers(String text) {
    return text.replaceAll("\\d+", "#");
  }
}
