package dev.lockstep.server.cli.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.cli.CommandRun;
import dev.lockstep.server.cli.Main;
import dev.lockstep.server.cli.common.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The file with all settings, and its copy in the manual. */
final class SettingsCommandTest {
  private static final Path MANUAL_COPY = Path.of("../docs/lockstep.properties");

  @Test
  void fileNamesEachOptionWithItsDefault() {
    String file = CommandRun.of("settings").out();

    CommandLine start = Main.commandLine().getSubcommands().get("start");
    List<OptionSpec> options =
        Settings.settings(start)
            .filter(option -> !option.longestName().equals(Settings.FLAG))
            .toList();
    assertThat(options).hasSizeGreaterThan(20);
    for (OptionSpec option : options) {
      String line = "\n#" + option.longestName().substring(2) + " = ";
      assertThat(file).contains(line);
      if (option.defaultValue() != null) {
        assertThat(file).contains(line + option.defaultValue());
      }
    }
  }

  /** With all defaults written out, a node is configured as without them. */
  @Test
  void defaultsOfTheFileAreAccepted(@TempDir Path directory) throws IOException {
    String defaults =
        CommandRun.of("settings")
            .out()
            .lines()
            // What is in capitals is to be filled in.
            .filter(line -> line.matches("#[a-z-]+ = (?![A-Z]).*"))
            .filter(line -> !line.endsWith("= false"))
            .map(line -> line.substring(1))
            .collect(Collectors.joining("\n", "", "\n"));
    Path file =
        Files.writeString(
            directory.resolve("all.properties"),
            defaults
                + """
                cluster = c
                node = n1
                data = unused
                members = n1=127.0.0.1:70000:7400
                """);

    assertThat(CommandRun.in(Map.of(), "start", "--config", file.toString()).err())
        .contains("raft port 70000");
  }

  @Test
  void manualHasTheFile() throws IOException {
    String file = CommandRun.of("settings").out().replace(System.lineSeparator(), "\n");
    if (Boolean.getBoolean("renew")) {
      Files.writeString(MANUAL_COPY, file);
    }
    assertThat(Files.readString(MANUAL_COPY))
        .as("%s must be what 'lockstep settings' prints; -Drenew=true writes it", MANUAL_COPY)
        .isEqualTo(file);
  }

  @Test
  void markdownShowsSettingsWithTheirDefaults() {
    assertThat(CommandRun.of("settings", "--markdown").out())
        .startsWith("| setting | default | |")
        .contains("| `election-timeout-millis` | `750` | How long");
  }
}
