package dev.lockstep.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts in {@code src/test/clients}, which use published clients unchanged. */
class LibsqlClientsIT {
  private static final String TOKEN = "admin:a";

  private static String program;
  private static LocalCluster cluster;
  private static WebPort port;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    Process lookup =
        new ProcessBuilder("../.ci/program", "libsql-clients").redirectErrorStream(true).start();
    program = new String(lookup.getInputStream().readAllBytes(), UTF_8).strip();
    Assumptions.assumeTrue(lookup.waitFor() == 0, program);
    cluster = TestPorts.startCluster(directory, 1);
    port = TestPorts.open(cluster);
    new WebClient(port.uri()).attempt("CREATE USER admin SUPERUSER PASSWORD 'a'");
  }

  @AfterAll
  static void stop() {
    if (port != null) {
      port.close();
      cluster.close();
    }
  }

  static WebClient admin() {
    return new WebClient(port.uri()).as(TOKEN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"client", "drizzle", "kysely", "serverless", "native"})
  void scriptPasses(String script, @TempDir Path scratch) throws Exception {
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
                TOKEN,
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
