package dev.lockstep.sql.type.function;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms of calls that the comparison with PostgreSQL does not reach, and the refusals. */
final class FunctionCallsTest {
  @TempDir static Path directory;
  private static ExampleDatabase database;

  @BeforeAll
  static void open() throws Exception {
    database = new ExampleDatabase(directory);
  }

  @AfterAll
  static void close() throws SQLException {
    database.close();
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/function-calls.txt", delimiterString = "=>", quoteCharacter = '`')
  void callHasItsAnswer(String call, String answer) throws SQLException {
    assertThat(database.answer("SELECT " + call + " FROM item"))
        .matches(Pattern.quote(answer).replace("…", "\\E.*\\Q"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"nosuch(name)", "length(name, 2)", "lpad(name)", "sum()", "year(nosuch(due))"})
  void newViewsAndTriggersCallOnlyKnownFunctions(String call) throws SQLException {
    String query = "SELECT " + call + " FROM item";

    assertThat(database.answer("CREATE VIEW v AS " + query)).startsWith("42883");
    assertThat(database.answer("CREATE TRIGGER t AFTER DELETE ON item BEGIN " + query + "; END"))
        .startsWith("42883");
  }

  @Test
  void nestedTemplatesCannotGrowWithoutBound() throws SQLException {
    String nested = "cbrt(".repeat(30) + "x" + ")".repeat(30);

    assertThat(database.answer("SELECT " + nested + " FROM item")).startsWith("54001");
  }

  @Test
  void storedTriggerWithAnUnknownFunctionSurvivesACopyOfItsTable() throws Exception {
    database.keep("CREATE TABLE old (a INTEGER, b TEXT)");
    database.writer.execute(
        "CREATE TRIGGER broken AFTER DELETE ON old BEGIN SELECT nosuch(1); END");
    database.analyzer.schemaChanged(database.writer.schemaVersion());

    assertThat(
            database.answer(
                "ALTER TABLE old ALTER COLUMN b TYPE DATE; SELECT name FROM sqlite_schema WHERE"
                    + " type = 'trigger'"))
        .isEqualTo("broken");
  }
}
