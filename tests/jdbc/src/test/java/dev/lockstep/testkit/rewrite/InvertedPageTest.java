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
import org.junit.jupiter.params.provider.ValueSource;

/** A page of rows takes the inverted index for a rare term, and a B-tree for a common one. */
final class InvertedPageTest {
  private static final int ROWS = 10_000;
  private static final Set<RewriteRule> SCAN = Set.of(RewriteRule.INVERTED_INDEX);

  private static Database database;

  @BeforeAll
  static void fill(@TempDir Path directory) throws Exception {
    database = new Database(directory.resolve("data.db"));
    database.run(
        """
        CREATE TABLE item (id BIGINT PRIMARY KEY, created INT, doc JSONB);
        INSERT INTO item SELECT i, nullif(i * 37 %% 1000, 500),
          jsonb_build_object('half', i %% 2, 'rare', i %% 997) FROM generate_series(1, %s) AS s (i);
        CREATE INDEX ON item (created);
        CREATE INDEX ON item USING gin (doc)\
        """
            .formatted(ROWS));
  }

  @AfterAll
  static void close() throws SQLException {
    database.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT id FROM item WHERE doc @> ?::jsonb ORDER BY created DESC LIMIT 5",
        "SELECT id FROM item WHERE doc @> ?::jsonb ORDER BY created LIMIT 3 OFFSET 4",
        "SELECT id, created c FROM item i WHERE doc @> ?::jsonb ORDER BY c DESC, 1 LIMIT 5",
        "SELECT id FROM item WHERE doc @> ?::jsonb AND created < 900 ORDER BY created DESC LIMIT 5",
        "SELECT id FROM item WHERE doc @> ?::jsonb ORDER BY id DESC FETCH FIRST ROW ONLY",
        "SELECT id FROM item WHERE doc @> ?::jsonb LIMIT 5",
        "DELETE FROM item WHERE id IN (SELECT id FROM item WHERE doc @> ?::jsonb"
            + " ORDER BY created LIMIT 5) RETURNING id"
      })
  void pageTakesAFractionOfTheStepsOfAFullScan(String sql) throws Exception {
    long fullScan = database.attempt(SCAN, sql, "{\"rare\": -1}").steps();

    for (String term : Set.of("{\"half\": 0}", "{\"rare\": 7}", "{\"rare\": -1}", "{}")) {
      Outcome page = database.attempt(Set.of(), sql, term);

      assertThat(page.rows()).as(term).isEqualTo(database.attempt(SCAN, sql, term).rows());
      assertThat(page.steps()).as(term).isLessThan(fullScan / 2);
    }
  }

  /** The 5,000 matches are many up to a limit of 2,500, and few above it. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "LIMIT 0",
        "LIMIT NULL",
        "LIMIT 2500",
        "LIMIT 2502",
        "LIMIT 9 OFFSET 2491",
        "LIMIT 9 OFFSET 2493",
        "LIMIT 9 OFFSET 5000"
      })
  void bothWaysBreakTiesAsTheScanDoes(String limit) throws Exception {
    String sql = "SELECT id FROM item WHERE doc @> '{\"half\": 0}' ORDER BY created DESC " + limit;

    assertThat(database.attempt(Set.of(), sql).rows())
        .isEqualTo(database.attempt(SCAN, sql).rows());
  }
}
