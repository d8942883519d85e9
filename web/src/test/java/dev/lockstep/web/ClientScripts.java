package dev.lockstep.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/** Runs the scripts in {@code src/test/clients} with Node.js. */
record ClientScripts(String program) {
  /** Skips the test if the clients are not installed. */
  static ClientScripts find() throws Exception {
    Process lookup =
        new ProcessBuilder("../.ci/program", "libsql-clients").redirectErrorStream(true).start();
    String program = new String(lookup.getInputStream().readAllBytes(), UTF_8).strip();
    Assumptions.assumeTrue(lookup.waitFor() == 0, program);
    return new ClientScripts(program);
  }

  void assertPasses(String script, WebPort port, String token, Path scratch) throws Exception {
    Path output = scratch.resolve("output.txt");
    ProcessBuilder builder =
        new ProcessBuilder(program)
            .redirectInput(Path.of("src/test/clients", script + ".mjs").toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "WEB_URL",
                port.uri().toString(),
                "WEB_TOKEN",
                token,
                "SCRATCH_DIRECTORY",
                scratch.toString()));
    Process node = builder.start();
    try {
      assertThat(node.waitFor()).as(Files.readString(output)).isZero();
    } finally {
      node.destroyForcibly();
    }
  }
}
