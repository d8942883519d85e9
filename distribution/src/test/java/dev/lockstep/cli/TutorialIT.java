package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@code sh} blocks of the tutorial in one shell, and waits for the output in its {@code
 * text} blocks, where "…" stands for anything. Only ports and timeouts differ from the page.
 */
@Tag("slow")
@Tag("release")
final class TutorialIT {
  private static final Path PAGE = Path.of("../docs/start/TUTORIAL.md");
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /** A block of commands, and the block of output directly below it, if any. */
  private static final Pattern STEP =
      Pattern.compile("```sh\n(.*?)```(?:\\s*```text\n(.*?)```)?", Pattern.DOTALL);

  private static final Pattern NODE_PORT = Pattern.compile("\\b74(\\d\\d)\\b");
  private static final int NODE_PORTS = 14;

  /** Commands that change no data, and fail if an overloaded machine causes an election. */
  private static final Pattern REPEATABLE =
      Pattern.compile("lockstep (member transfer|verify|backup) .*\n");

  @TempDir private Path directory;

  @Test
  void commandsSucceedAndPrintWhatThePageShows() throws IOException {
    List<MatchResult> steps = STEP.matcher(adaptedPage()).results().toList();
    assertThat(steps).filteredOn(step -> step.group(2) != null).hasSizeGreaterThan(3);
    writeLauncher();

    try (BashSession shell = new BashSession(directory, PATIENCE)) {
      for (MatchResult step : steps) {
        if (step.group(1).startsWith("lockstep verify")) {
          assertConsoleHasEvents(shell);
        }
        follow(shell, step.group(1), Objects.requireNonNullElse(step.group(2), ""));
      }
    }
  }

  private static void assertConsoleHasEvents(BashSession shell) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> {
          run(shell, "grep '^http' web.log\n");
          String console =
              shell
                  .output()
                  .lines()
                  .filter(line -> line.startsWith("http"))
                  .findFirst()
                  .orElseThrow();
          try (InputStream history = URI.create(console + "api/history").toURL().openStream()) {
            assertThat(history)
                .asString(StandardCharsets.UTF_8)
                .contains("n1 has started", "leads in term");
          }
        });
  }

  private static void follow(BashSession shell, String commands, String output) throws IOException {
    boolean repeatable = REPEATABLE.matcher(commands).matches();
    if (!repeatable) {
      run(shell, commands);
    }
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> {
          if (repeatable) {
            run(shell, commands);
          }
          assertThat(shell.output()).as(commands).containsSubsequence(output.split("[\n…]+"));
        });
  }

  private static void run(BashSession shell, String commands) throws IOException {
    assertThat(shell.run(commands)).as("%s%s", commands, shell.transcript()).isTrue();
  }

  /** Returns the page with free ports, and with timeouts for an overloaded machine. */
  private static String adaptedPage() throws IOException {
    List<Integer> ports = FreePorts.find(NODE_PORTS);
    String page =
        Files.readString(PAGE)
            .replace("7490", "0")
            .replace("do sleep 1;", "do sleep 5;")
            .replace("/shop?", "/shop?connectTimeout=300s&loginTimeout=300s&failoverTimeout=300s&");
    return NODE_PORT
        .matcher(page)
        .replaceAll(port -> ports.get(Integer.parseInt(port.group(1))).toString());
  }

  /** Stands in for the clone's {@code ./lockstep}, which would start a build inside this build. */
  private void writeLauncher() throws IOException {
    String script =
        """
        #!/bin/sh
        export LOCKSTEP_ELECTION_TIMEOUT_MILLIS=3000
        exec %s "$@"
        """
            .formatted(QuickJava.quoted(QuickJava.command("-Djava.io.tmpdir=" + directory)));
    Path launcher = Files.writeString(directory.resolve("lockstep"), script);
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
  }
}
