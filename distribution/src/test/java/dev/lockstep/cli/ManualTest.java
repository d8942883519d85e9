package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The manual can be read: short pages, lines and sentences, and what it names exists. */
final class ManualTest {
  private static final int LINE_MAX = 100;
  private static final int SENTENCE_WORDS_MAX = 40;
  private static final int PAGE_WORDS_MAX = 3_500;
  private static final int MANUAL_WORDS_MAX = 40_000;

  /** How figures came about belongs to commits. */
  private static final List<String> DIARY = List.of("was tried", "that day", "a later run");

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
  void wholeManualIsShort() {
    long words = pages().stream().mapToLong(ManualPage::words).sum();
    assertThat(words).isLessThan(MANUAL_WORDS_MAX);
  }

  @ParameterizedTest
  @MethodSource("pages")
  void linksAndAnchorsLeadSomewhere(ManualPage page) {
    List<String> broken = new ArrayList<>();
    for (String link : page.links()) {
      String[] parts = link.split("#", 2);
      Path target = parts[0].isEmpty() ? page.file() : page.file().resolveSibling(parts[0]);
      if (!Files.exists(target)
          || parts.length == 2 && !ManualPage.read(target).anchors().contains(parts[1])) {
        broken.add(link);
      }
    }
    assertThat(broken).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void commandsExistWithTheirOptions(ManualPage page) {
    assertThat(page.commands()).allSatisfy(ManualTest::requireCommand);
  }

  private static void requireCommand(String command) {
    CommandLine found = Main.commandLine();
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

  @ParameterizedTest
  @MethodSource("pages")
  void pagesAreShort(ManualPage page) {
    assertThat(page.words()).isLessThanOrEqualTo(PAGE_WORDS_MAX);
  }

  @ParameterizedTest
  @MethodSource("pages")
  void linesAreShort(ManualPage page) {
    assertThat(page.linesOutsideTables()).filteredOn(line -> line.length() > LINE_MAX).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void sentencesAreShort(ManualPage page) {
    assertThat(page.sentences())
        .filteredOn(sentence -> sentence.split("\\s+").length > SENTENCE_WORDS_MAX)
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void pagesSayWhatIsSoToday(ManualPage page) {
    assertThat(String.join(" ", page.lines())).doesNotContain(DIARY);
  }
}
