package dev.lockstep.testkit.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.testkit.rewrite.Database.Outcome;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An inverted index makes no statement too large for SQLite. */
final class InvertedSearchTest {
  private static Database database;

  @BeforeAll
  static void fill(@TempDir Path directory) throws Exception {
    database = new Database(directory.resolve("data.db"));
    database.run(
        """
        CREATE TABLE note (id INT PRIMARY KEY, body TEXT);
        INSERT INTO note VALUES (1, 'words'), (2, 'none');
        CREATE INDEX ON note USING gin (body gin_trgm_ops)\
        """);
  }

  @AfterAll
  static void close() throws SQLException {
    database.close();
  }

  @ParameterizedTest
  @CsvSource({
    "%s OR %s, 32, true",
    "%s OR %s, 100, false",
    "%s AND %s, 300, true",
    "(%s) OR %2$s AND %2$s, 16, true",
    "(%s OR %2$s) AND %2$s, 16, true",
    "(%s OR %2$s) AND %2$s, 40, true"
  })
  void longConditionFindsItsRow(String chain, int links, boolean searches) throws Exception {
    String test = "body LIKE '%word%'";
    String condition = test;
    for (int i = 1; i < links; i++) {
      condition = chain.formatted(condition, test);
    }

    Outcome outcome = database.attempt(Set.of(), "SELECT id FROM note WHERE " + condition);

    assertThat(outcome.rows()).containsExactly("1");
    assertThat(outcome.chosen().mode().rules().contains(RewriteRule.INVERTED_INDEX))
        .isEqualTo(searches);
  }
}
