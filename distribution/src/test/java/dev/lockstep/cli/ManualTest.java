package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.health.ProblemKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The links and commands of the manual exist. */
final class ManualTest {
  private static final CommandLine PROGRAM = Main.commandLine();
  private static final Pattern RUNBOOK = Pattern.compile(" runbook: (\\S+)");

  private static List<ManualPage> pages() {
    return ManualPage.all();
  }

  @Test
  void thereIsAManual() {
    assertThat(pages()).hasSizeGreaterThan(20);
    assertThat(pages()).flatExtracting(ManualPage::links).hasSizeGreaterThan(100);
    assertThat(pages()).flatExtracting(ManualPage::commands).hasSizeGreaterThan(50);
  }

  @Test
  void contentsNameEveryPage() {
    List<String> others =
        pages().stream()
            .map(ManualPage::name)
            .filter(name -> name.startsWith("docs/") && !name.equals("docs/README.md"))
            .map(name -> name.substring("docs/".length()))
            .toList();

    assertThat(ManualPage.read(Path.of("../docs/README.md")).links()).containsAll(others);
  }

  @ParameterizedTest
  @MethodSource("pages")
  void linksAndAnchorsLeadSomewhere(ManualPage page) {
    assertThat(broken(page.file(), page.links())).isEmpty();
  }

  @Test
  void runbooksOfAlertsExist() throws IOException {
    List<String> runbooks =
        RUNBOOK
            .matcher(Files.readString(Path.of("../docs/monitoring/alerts.yml")))
            .results()
            .map(found -> found.group(1))
            .toList();

    assertThat(runbooks).hasSizeGreaterThan(10);
    assertThat(broken(Path.of("../README.md"), runbooks)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void runbookOfAProblemExistsAndIsLinkedInTheListOfProblems(ProblemKind kind) {
    Path list = Path.of("../docs/operations/MONITORING.md");
    List<String> row =
        ManualPage.read(list).lines().stream()
            .filter(line -> line.startsWith("| `" + kind.id() + "` |"))
            .toList();

    assertThat(broken(Path.of("../README.md"), List.of(kind.runbook()))).isEmpty();
    assertThat(new ManualPage(list, row).links())
        .map(link -> link.startsWith("#") ? list.getFileName() + link : link)
        .map(link -> list.resolveSibling(link).normalize())
        .contains(Path.of("..", kind.runbook()));
  }

  /** Returns the links that lead to no file or heading if they stand on this page. */
  private static List<String> broken(Path page, List<String> links) {
    List<String> broken = new ArrayList<>();
    for (String link : links) {
      String[] parts = link.split("#", 2);
      Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
      if (!Files.exists(target)
          || parts.length == 2 && !ManualPage.read(target).anchors().contains(parts[1])) {
        broken.add(link);
      }
    }
    return broken;
  }

  @ParameterizedTest
  @MethodSource("pages")
  void commandsExistWithTheirOptions(ManualPage page) {
    assertThat(page.commands()).allSatisfy(ManualTest::requireCommand);
  }

  private static void requireCommand(String command) {
    CommandLine found = PROGRAM;
    for (String word : command.split("\\s+")) {
      if (found.getSubcommands().containsKey(word)) {
        found = found.getSubcommands().get(word);
      } else if (word.startsWith("--")) {
        String option = word.replaceFirst("[=\\])].*", "");
        assertThat(found.getCommandSpec().optionsMap()).as(command).containsKey(option);
      }
    }
    if (!command.startsWith("--")) {
      assertThat(found.getParent()).as("a command in '%s'", command).isNotNull();
    }
  }
}
