package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.postgres.Script.Case;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each {@link Script} that 0.3.0 has answered, without {@code dialect=postgresql}. The answers
 * must be PostgreSQL's recorded ones, apart from the {@link KnownDifferences}. All that is
 * unexpected goes to {@code target/released-differences.txt}.
 */
@Tag("slow")
@ExtendWith(InUtc.class)
final class ReleasedScriptsIT {
  private static final List<String> REPORT = new ArrayList<>();

  private static KnownDifferences known;
  private static ScriptNode node;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    known = KnownDifferences.read();
    node = new ScriptNode(directory);
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
    Files.write(Path.of("target/released-differences.txt"), REPORT);
  }

  static List<Script> released() throws IOException {
    return Script.chosen().stream()
        .filter(script ->
            script.cases().stream().anyMatch(each -> known.released().containsKey(each.title())))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("released")
  void answersAreTheRecordedOnes(Script script) throws Exception {
    List<String> unexpected = new ArrayList<>();
    node.run(
        script,
        ScriptNode.WITHOUT_DIALECT,
        (asked, answer) -> unexpected.addAll(known.unexpected(asked, answer)));
    REPORT.addAll(unexpected);

    assertThat(String.join("\n", unexpected)).as("unexpected answers").isEmpty();
  }

  @Test
  void differencesFromPostgresOnlyShrink() throws IOException {
    List<Case> cases = Script.all().stream().flatMap(script -> script.cases().stream()).toList();

    assertThat(known.faults(cases)).isEmpty();
    assertThat(Files.readString(KnownDifferences.CHANGED).split("\\R\\R", -1))
        .as("paragraphs, which begin with their reasons")
        .allMatch(paragraph -> paragraph.startsWith("-- "));
  }
}
