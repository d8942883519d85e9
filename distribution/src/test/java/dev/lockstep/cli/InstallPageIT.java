package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.tls.NodeTls;
import dev.lockstep.server.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows INSTALL.md on {@link SimulatedMachines}, with nothing but the archive and Flyway. It runs
 * the {@code bash} and {@code java} blocks, and expects the output in the {@code text} blocks,
 * where "…" stands for anything. Only the driver's timeouts differ from the page.
 */
@Tag("slow")
@Tag("release")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs more loopback addresses than 127.0.0.1")
final class InstallPageIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String TIMEOUTS = "connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";
  private static final Pattern STEP =
      Pattern.compile("```(bash|java)\n(.*?)```(?:\\s*```text\n(.*?)```)?", Pattern.DOTALL);

  /** Commands that change nothing in the cluster, and fail while a leader is elected. */
  private static final Pattern REPEATABLE = Pattern.compile("lockstep (status|backup|doctor) ");

  @TempDir private Path directory;

  @Test
  void readerGetsASecureClusterAndMaintainsIt() throws Exception {
    Path archive = Installation.archive();
    Files.copy(archive, directory.resolve(archive.getFileName()));
    try (SimulatedMachines machines = new SimulatedMachines(directory.resolve("machines"));
        BashSession shell = new BashSession(directory, PATIENCE)) {
      machines.requireFreePort(7400);
      for (Map.Entry<String, String> variable : machines.environment().entrySet()) {
        run(shell, "export %s='%s'\n".formatted(variable.getKey(), variable.getValue()), "");
      }

      for (MatchResult step : STEP.matcher(page()).results().toList()) {
        String commands = step.group(1).equals("java") ? launch(step.group(2)) : step.group(2);
        follow(shell, commands, Objects.requireNonNullElse(step.group(3), ""));
      }

      assertThat(shell.transcript()).contains("SQL mode: standard", "Product 1 costs 4199.80");
      assertThat(directory.resolve("first-backup/shop.db")).isNotEmptyFile();
      assertThat(machines.file("db1", "backup/shop")).isNotEmptyDirectory();
      assertThat(machines.file("db1", "journal"))
          .content()
          .contains("the web port is at https://")
          .doesNotContain("SQLite's SQL mode");
      follow(
          shell,
          "lockstep doctor db1:7400 @cluster/admin || true\n",
          "its certificate expires at " + renewedExpiry());
    }
  }

  private static String page() throws IOException {
    return Files.readString(Path.of("../docs/operations/INSTALL.md"))
        .replace("?sslrootcert", "?" + TIMEOUTS + "&sslrootcert")
        .replace("sql db1:7400", "sql 'db1:7400?" + TIMEOUTS + "'");
  }

  private Instant renewedExpiry() throws IOException {
    Path node = directory.resolve("cluster/db1");
    return NodeTls.open(
            new TlsFiles(
                node.resolve("node.crt"), node.resolve("node.key"), node.resolve("ca.crt")))
        .expires();
  }

  /** Returns the command that runs a program with Flyway, and the archive's driver and plug-in. */
  private String launch(String source) throws IOException {
    Files.writeString(directory.resolve("Shop.java"), source);
    String flyway =
        Stream.of(System.getProperty("java.class.path").split(":"))
            .filter(jar -> jar.matches(".*/(flyway-core|jackson)-[^/]*\\.jar"))
            .collect(Collectors.joining(":"));
    return """
    jars=$(printf %%s: lockstep-*/driver/*.jar lockstep-*/repository/*/*/lockstep-flyway/*/*.jar)
    "$JAVA_HOME/bin/java" $JAVA_OPTS -cp "$jars"'%s' Shop.java
    """
        .formatted(flyway);
  }

  private static void follow(BashSession shell, String commands, String output) throws IOException {
    if (REPEATABLE.matcher(commands).lookingAt()) {
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofSeconds(3))
          .untilAsserted(() -> run(shell, commands, output));
    } else {
      run(shell, commands, output);
    }
  }

  private static void run(BashSession shell, String commands, String output) throws IOException {
    assertThat(shell.run(commands)).as("%s%s", commands, shell.output()).isTrue();
    assertThat(shell.output()).as(commands).containsSubsequence(output.split("[\n…]+"));
  }
}
