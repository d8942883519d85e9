package dev.lockstep.calcite.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that definitions are stored as 0.3.0 stored them, and that its indexes, views, checks and
 * triggers still work. SQLite searches an index on an expression only for the same expression.
 *
 * <p>For an intended difference, copy the statement and its new facts to {@code
 * definitions-changed.txt}, below a comment that gives the reason.
 */
final class ReleasedDefinitionsTest {
  private static final Path CHANGED = Answers.FILES.resolve("definitions-changed.txt");

  @Test
  void definitionsDifferFromTheReleaseOnlyForListedReasons(@TempDir Path directory)
      throws Exception {
    Map<String, List<String>> released = ReleasedDefinitions.read(ReleasedDefinitions.RECORD);
    Map<String, List<String>> changed = ReleasedDefinitions.read(CHANGED);
    assertThat(Files.readString(CHANGED).split("\\R\\R", -1))
        .as("paragraphs, which begin with their reasons")
        .allMatch(paragraph -> paragraph.startsWith("-- "));
    changed.forEach(
        (sql, facts) -> assertThat(released.get(sql)).as(sql).isNotNull().isNotEqualTo(facts));

    List<String> differences = new ArrayList<>();
    try (Database database = new Database(directory.resolve("released.db"), true)) {
      ReleasedDefinitions definitions = new ReleasedDefinitions(database);
      for (String sql : released.keySet()) {
        List<String> expected = changed.getOrDefault(sql, released.get(sql));
        List<String> actual = definitions.run(sql, released.get(sql));
        if (!actual.equals(expected)) {
          differences.add(sql + lines("\n  ", actual) + lines("\n-- expected ", expected));
        }
      }
    }

    Path report = Files.write(Path.of("target/definitions-changed.txt"), differences);
    assertThat(differences.size()).as("differences in %s", report.toAbsolutePath()).isZero();
  }

  private static String lines(String start, List<String> facts) {
    return String.join("", facts.stream().map(fact -> start + fact).toList());
  }
}
