package dev.lockstep.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code examples/build.sh} with a stand-in for Maven that ends when its input does. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
final class BuildScriptIT {
  private final List<Process> scripts = new ArrayList<>();

  @TempDir Path checkout;

  @BeforeEach
  void createCheckout() throws IOException {
    Files.copy(Path.of("../../examples/build.sh"), checkout.resolve("build.sh"));
    Path maven = Files.writeString(checkout.resolve("mvnw"), "#!/bin/sh\ncat\necho run >>runs\n");
    assertThat(maven.toFile().setExecutable(true)).isTrue();
  }

  @AfterEach
  void endScripts() throws Exception {
    for (Process script : scripts) {
      finish(script);
    }
  }

  @Test
  void secondScriptWaitsForTheRunningBuildAndUsesIt() throws Exception {
    Process first = startAndExpect("Building");
    Process second = startAndExpect("Waiting");

    assertThat(finish(first)).isZero();
    assertThat(finish(second)).isZero();
    assertThat(checkout.resolve("runs")).hasContent("run");
    assertThat(checkout.resolve("target")).isEmptyDirectory();
  }

  @Test
  void lockOfADeadProcessIsTakenOver() throws Exception {
    Process dead = new ProcessBuilder("true").start();
    dead.waitFor();
    Path target = Files.createDirectory(checkout.resolve("target"));
    Files.createSymbolicLink(target.resolve(".build-lock"), Path.of("" + dead.pid()));

    assertThat(finish(startAndExpect("Building"))).isZero();
  }

  @Test
  void failedBuildFailsTheScriptAndReleasesTheLock() throws Exception {
    Files.writeString(checkout.resolve("mvnw"), "#!/bin/sh\nexit 1\n");

    assertThat(finish(startAndExpect("Building"))).isOne();
    assertThat(checkout.resolve("target")).isEmptyDirectory();
  }

  private Process startAndExpect(String firstWord) throws IOException {
    Process script =
        new ProcessBuilder("bash", "-c", "set -euo pipefail; . ./build.sh; build module; true")
            .directory(checkout.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    scripts.add(script);
    assertThat(script.inputReader(StandardCharsets.UTF_8).readLine()).startsWith(firstWord);
    return script;
  }

  private static int finish(Process script) throws Exception {
    script.getOutputStream().close();
    return script.waitFor();
  }
}
