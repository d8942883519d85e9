package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.cli.Installation.Run;
import dev.lockstep.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator does on the first evening, with the archive alone. */
@Tag("slow")
@Tag("release")
final class InstalledClusterIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String DATABASE =
      "/shop?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";

  @TempDir private Path directory;
  private final List<Process> nodes = new ArrayList<>();

  @Test
  void threeNodesRunFromTheirFiles() throws Exception {
    Installation installation = Installation.unpack(directory).withQuickJava();
    List<Integer> ports = FreePorts.find(6);
    try {
      for (int node = 0; node < 3; node++) {
        start(installation, ports, node);
      }
      String addresses =
          ports.subList(3, 6).stream()
              .map(port -> "127.0.0.1:" + port)
              .collect(Collectors.joining(","));
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofSeconds(3))
          .until(() -> installation.lockstep("status", addresses).exitCode() == 0);

      Run sql =
          installation.lockstep(
              Map.of("LOCKSTEP_URL", addresses + DATABASE),
              "sql",
              "--format",
              "json",
              "-c",
              "CREATE TABLE t (a); INSERT INTO t VALUES (7); SELECT a FROM t");
      // Where connecting takes seconds, it says so.
      assertThat(sql.err().lines()).allMatch(line -> line.contains("connection yet; waiting"));
      assertThat(sql.out()).isEqualToIgnoringNewLines("[{\"a\":7}]");

      storesTextAsItIsWithoutALocale(installation, addresses + DATABASE);
      appliesADeeplyNestedWrite(installation, addresses + DATABASE);

      Process last = nodes.get(2);
      last.destroy();
      assertThat(last.waitFor(5, TimeUnit.MINUTES)).isTrue();
      // The others may be electing a leader.
      Run status =
          await()
              .atMost(PATIENCE)
              .until(
                  () -> installation.lockstep("status", addresses),
                  run -> run.out().contains("no node may fail"));
      assertThat(status.out()).contains("n3 does not answer", "no node may fail");
      assertThat(status.exitCode()).isEqualTo(1);
    } finally {
      for (Process node : nodes) {
        node.destroyForcibly().waitFor();
      }
    }
  }

  /** SQLite merges these queries into one expression, which is too deep for a stack of 1 MiB. */
  private static void appliesADeeplyNestedWrite(Installation installation, String url)
      throws Exception {
    String query = "SELECT a FROM t WHERE a = 7";
    for (int level = 0; level < 25; level++) {
      query = "SELECT a" + "+1".repeat(400) + " AS a FROM (" + query + ")";
    }

    Run run =
        installation.lockstep(
            "sql", url, "--format", "csv", "-c", "INSERT INTO t " + query + " RETURNING a");

    assertThat(run.out().lines()).as(run.err()).containsExactly("a", "10007");
  }

  /** As under cron: from the standard input, and in another encoding not at all. */
  private static void storesTextAsItIsWithoutALocale(Installation installation, String url)
      throws Exception {
    String sql = "env -i PATH=/usr/bin:/bin JAVA_HOME=\"$2\" \"$0\" sql \"$1\" --format csv";
    String script =
        "printf \"INSERT INTO t VALUES ('gr\\303\\266\\303\\237e');"
            + " SELECT hex(a) FROM t WHERE a <> 7;\" | "
            + sql
            + "; printf \"INSERT INTO t VALUES ('gr\\366\\337e')\" | "
            + sql;
    Run run =
        Installation.run(
            installation.home(),
            Map.of(),
            "sh",
            "-c",
            script,
            installation.program().toString(),
            url,
            System.getProperty("java.home"));

    assertThat(run.out().lines()).containsExactly("hex", "6772C3B6C39F65");
    assertThat(run.err()).contains("cannot read the standard input: it is not in UTF-8");
    assertThat(run.exitCode()).isEqualTo(1);
  }

  private void start(Installation installation, List<Integer> ports, int index) throws IOException {
    String id = "n" + (index + 1);
    String members =
        List.of(0, 1, 2).stream()
            .map(i -> "n%d=127.0.0.1:%d:%d".formatted(i + 1, ports.get(i), ports.get(3 + i)))
            .collect(Collectors.joining(","));
    Path settings =
        Files.writeString(
            directory.resolve(id + ".properties"),
            Files.readString(installation.home().resolve("conf/lockstep.properties"))
                .replace("#cluster = NAME", "cluster = demo")
                .replace("#node = ID", "node = " + id)
                .replaceFirst("#members = .*", "members = " + members)
                .replace("#data = DIR", "data = " + directory.resolve(id)));
    ProcessBuilder builder =
        installation
            .process("start", "--config", settings.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(id + ".log").toFile());
    // As on hardened machines, where nothing can be unpacked in /tmp: a file is no directory.
    builder
        .environment()
        .put("JAVA_OPTS", QuickJava.OPTIONS + " -Xmx256m -Djava.io.tmpdir=" + settings);
    // On a busy machine, the default causes one election after another.
    builder.environment().put("LOCKSTEP_ELECTION_TIMEOUT_MILLIS", "3000");
    nodes.add(builder.start());
  }
}
