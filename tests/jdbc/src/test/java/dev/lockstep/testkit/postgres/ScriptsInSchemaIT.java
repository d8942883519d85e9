package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.postgres.Script.Case;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the {@link Script}s in a schema other than {@code public}, which is the only one on the
 * search path. The answers must be the recorded ones. So this test finds the places for names that
 * the resolution of schemas has missed. All that is unexpected goes to {@code
 * target/schema-differences.txt}.
 */
@Tag("slow")
@Tag("release")
@ExtendWith(InUtc.class)
final class ScriptsInSchemaIT {
  /** This name is as long as {@code public}, and sorts next to it. */
  private static final String SCHEMA = "pvblic";

  private static final String PROPERTIES = "&currentSchema=" + SCHEMA;

  private static final Pattern PUBLIC =
      Pattern.compile("(?<!TO |FROM )\\bpublic\\b|\\bpublic(?=\\.)");

  /** The cases that are about schemas, or use the name {@code public} for something else. */
  private static final Pattern SKIPPED =
      Pattern.compile(
          "^(SET|RESET|SHOW|SELECT)\\b.*search_path|(ON|IN|CREATE) SCHEMA|item\"?"
              + " public|\"public\"\\.\"item\"|\\? \\|\\| '\\.'");

  /** The refusals that only arise where an object's stored name is its plain one. */
  private static final Pattern CLASHES = Pattern.compile("^WITH|IF NOT EXISTS|article budget");

  private static final List<String> REPORT = new ArrayList<>();

  private static PublishedDifferences known;
  private static ScriptNode node;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    known = PublishedDifferences.read();
    node = new ScriptNode(directory);
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
    Files.write(Path.of("target/schema-differences.txt"), REPORT);
  }

  static Stream<Script> scripts() throws IOException {
    return Script.chosen().stream().filter(script -> !script.isAboutSchemas());
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void answersAreTheRecordedOnes(Script script) throws Exception {
    List<String> unexpected = new ArrayList<>();
    Zone.UTC.enter();
    node.withEmptyDatabase(
        PROPERTIES,
        connection -> {
          try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE SCHEMA " + SCHEMA);
          }
          for (Case asked : script.cases()) {
            boolean clashes =
                asked.prefix().equals("refused") && CLASHES.matcher(asked.sql()).find();
            if (!clashes && !SKIPPED.matcher(asked.sql()).find()) {
              Answer answer = Answer.of(connection, inSchema(asked), Reading.EXACT);
              unexpected.addAll(known.unexpected(asked, Zone.UTC, inPublic(answer)));
            }
          }
        });
    REPORT.addAll(unexpected);

    assertThat(String.join("\n", unexpected)).as("unexpected answers").isEmpty();
  }

  private static Case inSchema(Case asked) {
    return new Case(
        asked.title(),
        asked.end(),
        asked.prefix(),
        PUBLIC.matcher(asked.sql()).replaceAll(SCHEMA),
        asked.parameters(),
        asked.records());
  }

  private static Answer inPublic(Answer answer) {
    return new Answer(
        answer.outcome(),
        answer.columns(),
        answer.rows().stream()
            .map(row -> row.stream().map(value -> value.replace(SCHEMA, "public")).toList())
            .toList(),
        answer.message());
  }
}
