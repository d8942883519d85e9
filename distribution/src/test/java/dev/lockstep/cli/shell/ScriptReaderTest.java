package dev.lockstep.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ScriptReaderTest {
  @Test
  void literalsKeepTheirLineEndings() throws IOException {
    assertThat(items("-- it's\rSELECT\r\n'a\r\nb\rc';\r\nSELECT 2;\r\n\\q\r"))
        .containsExactly(
            new ScriptReader.Item("SELECT\n'a\r\nb\rc'", 2),
            new ScriptReader.Item("SELECT 2", 5),
            new ScriptReader.Item("\\q", 6));
  }

  @Test
  void statementsHaveTheLinesAtWhichTheyBegin() throws IOException {
    assertThat(
            items(
                """
                -- a comment; with a semicolon
                SELECT 1; SELECT
                  2;

                INSERT INTO t VALUES ('a;
                b');
                SELECT 3
                """))
        .containsExactly(
            new ScriptReader.Item("SELECT 1", 2),
            new ScriptReader.Item("SELECT\n  2", 2),
            new ScriptReader.Item("INSERT INTO t VALUES ('a;\nb')", 5),
            new ScriptReader.Item("SELECT 3", 7));
  }

  @Test
  void slashesBeginAComment() throws IOException {
    assertThat(items("// it's; first\nSELECT 1 // it's; one\n+ 4 //* half */ 2;\nSELECT '//';"))
        .containsExactly(
            new ScriptReader.Item("SELECT 1 // it's; one\n+ 4 //* half */ 2", 2),
            new ScriptReader.Item("SELECT '//'", 4));
  }

  @Test
  void triggerIsOneStatement() throws IOException {
    String trigger =
        "CREATE TRIGGER t AFTER INSERT ON a BEGIN\n  DELETE FROM b;\n  DELETE FROM c;\nEND";

    assertThat(items(trigger + ";\nSELECT 1;"))
        .containsExactly(new ScriptReader.Item(trigger, 1), new ScriptReader.Item("SELECT 1", 5));
  }

  @Test
  void commandsStandBetweenStatements() throws IOException {
    assertThat(items("\\timing on\n-- next\n  \\d t\nSELECT '\n\\d';\n\\q\n"))
        .containsExactly(
            new ScriptReader.Item("\\timing on", 1),
            new ScriptReader.Item("\\d t", 3),
            new ScriptReader.Item("SELECT '\n\\d'", 4),
            new ScriptReader.Item("\\q", 6));
  }

  @Test
  void commentsHaveNoCommands() throws IOException {
    assertThat(items("/* Not now:\n  \\i other.sql\n*/\n\\q\n"))
        .containsExactly(new ScriptReader.Item("\\q", 4));
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void textIsCutAlikeLineByLineAndAsAWhole(long seed) throws IOException {
    List<String> pieces =
        List.of(
            "a ", "END ", "end", ";", ";", "; ", "\n", "\n", "'", "''", "\"", "[", "]", "/*", "*/",
            "--", "-");
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < 5_000; i++) {
      StringBuilder text = new StringBuilder(random.nextBoolean() ? "CREATE TRIGGER t BEGIN " : "");
      for (int j = random.nextInt(30); j > 0; j--) {
        text.append(pieces.get(random.nextInt(pieces.size())));
      }

      assertThat(items(text.toString()).stream().map(ScriptReader.Item::text))
          .as("of '%s'", text)
          .isEqualTo(
              StatementSplitter.split(
                  text.toString().lines().map(line -> line + "\n").collect(Collectors.joining())));
    }
  }

  @Test
  void nothingIsNothing() throws IOException {
    assertThat(items("")).isEmpty();
    assertThat(items("\n;; -- nothing\n")).isEmpty();
  }

  @Test
  void editorGoesOnUntilTheSemicolon() {
    assertThat(StatementParser.isWhole("SELECT 1")).isFalse();
    assertThat(StatementParser.isWhole("SELECT ';")).isFalse();
    assertThat(StatementParser.isWhole("SELECT 1; SELECT 2")).isFalse();
    assertThat(StatementParser.isWhole("SELECT 1; -- one")).isTrue();
    assertThat(StatementParser.isWhole("\\d")).isTrue();
    assertThat(StatementParser.isWhole("  \\d")).isTrue();
    assertThat(StatementParser.isWhole("exit")).isTrue();
    assertThat(StatementParser.isWhole("help me")).isFalse();
    assertThat(StatementParser.isWhole(" ")).isTrue();
  }

  private static List<ScriptReader.Item> items(String text) throws IOException {
    List<ScriptReader.Item> items = new ArrayList<>();
    try (ScriptReader script = new ScriptReader(new StringReader(text))) {
      for (ScriptReader.Item item = script.next(); item != null; item = script.next()) {
        items.add(item);
      }
    }
    return items;
  }
}
