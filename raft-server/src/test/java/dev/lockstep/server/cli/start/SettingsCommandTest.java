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

/** The file with all settings, and the page that describes them. */
final class SettingsCommandTest {
  private static final Path PAGE = Path.of("../docs/CONFIGURATION.md");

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
  void pageHasTheTable() throws IOException {
    String table = table();
    assertThat(Files.readString(PAGE))
        .as(
            "%s must contain what 'lockstep settings --markdown' prints; -Drenew=true writes it",
            PAGE)
        .contains(table);
  }

  private static String table() throws IOException {
    String table =
        CommandRun.of("settings", "--markdown").out().replace(System.lineSeparator(), "\n");
    if (Boolean.getBoolean("renew")) {
      String page = Files.readString(PAGE);
      int begin = page.indexOf("| setting | default | |");
      int end = page.indexOf("\n\n", begin);
      String rest = end < 0 ? "" : page.substring(end + 1);
      Files.writeString(PAGE, page.substring(0, begin) + table + rest);
    }
    return table;
  }
}
