package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The manual's references agree with the code. {@code -Drenew=true} renews them. */
final class ReferencePagesTest {
  private static final Pattern EXPLAINED_ERROR =
      Pattern.compile("(?m)^\\| ([0-9A-Z]{5}) \\| \\S.* \\| \\S.* \\|$");

  @Test
  void commandsAreThoseOfTheProgram() throws IOException {
    new GeneratedPage("reference/COMMANDS.md")
        .assertCurrent(part -> CommandReference.commands(Main.commandLine()));
  }

  @Test
  void settingsAreThoseOfANode() throws IOException {
    CommandLine start = Main.commandLine().getSubcommands().get("start");

    new GeneratedPage("reference/CONFIGURATION.md")
        .assertCurrent(part -> CommandReference.settings(start));
  }

  @Test
  void functionsAreThoseOfTheTable(@TempDir Path directory) throws Exception {
    try (FunctionResults results = new FunctionResults(directory)) {
      new GeneratedPage("reference/FUNCTIONS.md")
          .assertCurrent(part ->
              part.equals("table")
                  ? FunctionReference.exampleTable()
                  : FunctionReference.sections(results));
    }
  }

  @Test
  void everySqlStateHasAMeaningAndARemedy() throws IOException {
    GeneratedPage page = new GeneratedPage("reference/ERRORS.md");
    String written = page.text();

    page.assertCurrent(part ->
        part.equals("exceptions")
            ? ErrorReference.exceptions()
            : ErrorReference.table(part, written));

    assertThat(EXPLAINED_ERROR.matcher(page.text()).results().map(row -> row.group(1)))
        .as("the SQLSTATEs whose row in ERRORS.md is filled in")
        .containsExactlyInAnyOrderElementsOf(ErrorReference.codes());
  }
}
