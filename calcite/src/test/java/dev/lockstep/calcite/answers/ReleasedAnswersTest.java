package dev.lockstep.calcite.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares what the SQL layer makes of statements with the recorded {@link Answers} of the release.
 * Even the spelling of emitted SQL matters: an expression index serves only queries that are
 * translated alike, and a new leader translates an open transaction again.
 *
 * <p>For an intended difference, copy the new answer from {@code target/answer-differences.txt} to
 * {@code changed.txt}, below a comment that gives the reason.
 */
final class ReleasedAnswersTest {
  @Test
  void answersDifferFromTheReleaseOnlyForListedReasons(@TempDir Path directory) throws Exception {
    Map<String, String> expected = new HashMap<>();
    for (String answer : paragraphs(Answers.OF_RELEASE)) {
      expected.put(statementOf(answer), answer);
    }
    for (String difference : differences()) {
      assertThat(difference).as("a difference with its reason").startsWith("-- ");
      String answer = difference.replaceAll("(?m)^-- .*\n", "");
      assertThat(expected.put(statementOf(answer), answer)).isNotNull().isNotEqualTo(answer);
    }

    Map<String, String> actual = Answers.of(directory);

    Files.write(
        Path.of("target/answer-differences.txt"),
        actual.values().stream()
            .filter(answer -> !answer.equals(expected.get(statementOf(answer))))
            .map(answer -> answer + "\n")
            .toList());

    assertThat(actual.keySet()).hasSameElementsAs(expected.keySet());
    assertSoftly(all ->
        actual.forEach((sql, answer) -> all.assertThat(answer).isEqualTo(expected.get(sql))));
  }

  /** Returns the paragraphs after the file's heading. */
  private static List<String> differences() throws IOException {
    return Stream.of(paragraphs(Answers.FILES.resolve("changed.txt"))).skip(1).toList();
  }

  private static String[] paragraphs(Path file) throws IOException {
    return String.join("\n", Files.readAllLines(file)).split("\n\n");
  }

  private static String statementOf(String answer) {
    return answer.substring(0, answer.indexOf('\n'));
  }
}
